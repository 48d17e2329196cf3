package natscluster

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nkeys"

	"github.com/eventbroker/eventbroker/broker/internal/address"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Security says how a process and the servers recognize each other. A user and password, or a
// token, go into the URL: "tls://user:password@host".
//
// Each reconnection reads the files again, so it uses a renewed certificate. If a file is gone or invalid by then, the
// connection uses the last valid content.
type Security struct {
	Credentials string        // NATS credentials file, with a JWT and a seed
	CA          string        // PEM file with the authorities that sign the servers' certificates
	Certificate string        // PEM file with the certificate of this process
	Key         string        // PEM file with the key of that certificate
	NATS        []nats.Option // for other methods, for example [nats.Nkey]
}

func (s Security) apply(o *nats.Options) error {
	if err := remote.CheckKeyPair(s.Certificate, s.Key); err != nil {
		return err
	}
	if s.Credentials != "" {
		if err := useCredentials(o, s.Credentials); err != nil {
			return invalid("credentials", "%s", address.Hide(err.Error(), s.Credentials))
		}
	}
	if s.CA != "" {
		if err := useAuthorities(o, s.CA); err != nil {
			return invalid("ca", "%s", address.Hide(err.Error(), s.CA))
		}
	}
	if s.Certificate != "" {
		if err := useCertificate(o, s.Certificate, s.Key); err != nil {
			return invalid("certificate", "%s", address.Hide(err.Error(), s.Certificate, s.Key))
		}
	}
	for _, option := range s.NATS {
		if err := option(o); err != nil {
			return invalid("nats", "%v", err)
		}
	}
	return nil
}

func useAuthorities(o *nats.Options, path string) error {
	path, err := osfile.Absolute(path)
	if err == nil {
		err = nats.RootCAs(path)(o)
	}
	if err == nil {
		o.RootCAsCB = (&lastValid[*x509.CertPool]{read: o.RootCAsCB}).reload
		_, err = o.RootCAsCB()
	}
	return err
}

func useCertificate(o *nats.Options, certificate, key string) error {
	certificate, err := osfile.Absolute(certificate)
	key, keyErr := osfile.Absolute(key)
	if err = cmp.Or(err, keyErr); err == nil {
		err = nats.ClientCert(certificate, key)(o)
	}
	if err == nil {
		o.TLSCertCB = (&lastValid[tls.Certificate]{read: o.TLSCertCB}).reload
		_, err = o.TLSCertCB()
	}
	return err
}

// A login is the content of a credentials file.
type login struct {
	jwt string
	key nkeys.KeyPair
}

func useCredentials(o *nats.Options, path string) error {
	path, err := expand(path)
	if err != nil {
		return err
	}
	file := &lastValid[login]{read: func() (l login, err error) {
		content, err := os.ReadFile(path)
		if err != nil {
			return l, err
		}
		if l.key, err = nkeys.ParseDecoratedNKey(content); err != nil {
			return l, fmt.Errorf("%s: %w", path, err)
		}
		l.jwt, err = nkeys.ParseDecoratedJWT(content)
		return l, err
	}}
	return nats.UserJWT( // it calls the first function at once
		func() (string, error) {
			l, err := file.reload()
			return l.jwt, err
		},
		func(nonce []byte) ([]byte, error) { return file.last.Load().key.Sign(nonce) }, // the key of that JWT
	)(o)
}

// expand returns an absolute path without variables and without ~, which NATS allows in the path of credentials.
func expand(path string) (string, error) {
	path = os.ExpandEnv(path)
	if rest, found := strings.CutPrefix(path, "~"); found {
		home, err := os.UserHomeDir()
		return filepath.Join(home, rest), err
	}
	return osfile.Absolute(path)
}

// A lastValid keeps what it has last read from files. Any number of goroutines may use it.
type lastValid[T any] struct {
	read func() (T, error)
	last atomic.Pointer[T]
}

// reload fails only if no read has succeeded yet.
func (v *lastValid[T]) reload() (T, error) {
	content, err := v.read()
	if err == nil {
		v.last.Store(&content)
	} else if last := v.last.Load(); last != nil {
		return *last, nil
	}
	return content, err
}
