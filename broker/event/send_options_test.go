package event

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

func layoutOf[T any]() (fields []string) {
	for f := range reflect.TypeFor[T]().Fields() {
		fields = append(fields, fmt.Sprint(strings.ToLower(f.Name), " ", f.Type, " at ", f.Offset))
	}
	return fields
}

func TestSendOptions_HaveTheLayoutOfTheirStoredForm(t *testing.T) {
	assert.Equal(t, layoutOf[base.SendOptions](), layoutOf[SendOptions]())
	assert.Equal(t, layoutOf[base.ProducerRecord](), layoutOf[ProducerRecord]())
}
