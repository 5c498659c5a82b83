//go:build go1.25

package hunt

// Messages are copied as labrpc copies them: by gob, which leaves out unexported fields and does not write zero values.

import (
	"bytes"
	"encoding/gob"
	"reflect"
)

// One stream for all messages compiles each type once. Guarded by mu, as is plainFields.
var wire struct {
	bytes.Buffer
	encoder *gob.Encoder
	decoder *gob.Decoder
}

// The exported fields of structs that have only numbers, truth values and strings; nil for other types.
var plainFields = map[reflect.Type][]int{}

func plainFieldsOf(t reflect.Type) []int {
	fields, known := plainFields[t]
	if known || t.Kind() != reflect.Struct || reflect.PointerTo(t).NumMethod() > 0 && hasOwnEncoding(t) {
		return fields
	}
	for i := range t.NumField() {
		field := t.Field(i)
		if k := field.Type.Kind(); field.IsExported() && (k > reflect.Uint64 && k != reflect.String || hasOwnEncoding(field.Type)) {
			fields = nil
			break
		} else if field.IsExported() {
			fields = append(fields, i)
		}
	}
	plainFields[t] = fields
	return fields
}

func hasOwnEncoding(t reflect.Type) bool {
	_, forGob := reflect.PointerTo(t).MethodByName("GobEncode")
	_, binary := reflect.PointerTo(t).MethodByName("MarshalBinary")
	return forGob || binary
}

// copyOf returns a value of the same type that shares no memory with the original.
func (w *world) copyOf(original reflect.Value) reflect.Value {
	if !original.IsValid() || original.Kind() == reflect.Pointer && original.IsNil() {
		w.giveUp("a call has nil for its arguments")
		w.stopIfDead(nil)
	}
	fresh := reflect.New(reflect.Indirect(original).Type())
	if w.copyInto(fresh, original); original.Kind() == reflect.Pointer {
		return fresh
	}
	return fresh.Elem()
}

func (w *world) copyInto(to, from reflect.Value) {
	if source := reflect.Indirect(from); to.Kind() == reflect.Pointer && !to.IsNil() && to.Type().Elem() == source.Type() {
		if fields := plainFieldsOf(source.Type()); fields != nil {
			for _, i := range fields {
				if field := source.Field(i); !field.IsZero() {
					to.Elem().Field(i).Set(field)
				}
			}
			return
		}
	}
	if wire.encoder == nil {
		wire.encoder, wire.decoder = gob.NewEncoder(&wire.Buffer), gob.NewDecoder(&wire.Buffer)
	}
	err := wire.encoder.EncodeValue(from)
	if err == nil {
		err = wire.decoder.DecodeValue(to)
	}
	if err != nil {
		wire.Buffer, wire.encoder = bytes.Buffer{}, nil
		w.giveUp("a message cannot be sent: " + err.Error())
		w.stopIfDead(nil)
	}
}
