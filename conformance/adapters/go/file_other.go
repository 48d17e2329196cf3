//go:build !linux && !darwin

package main

import "errors"

func runOnFile([]string) error { return errors.ErrUnsupported }
