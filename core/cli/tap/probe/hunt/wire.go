//go:build go1.25

package hunt

// Messages are copied as labrpc copies them: by gob, which leaves out unexported fields and does not write zero values.
// Most have only numbers, strings, structs and slices. Those are copied directly, with the same result.

import (
	"bytes"
	"encoding/gob"
	"reflect"
)

// One stream for all messages compiles each type once. Guarded by mu, as are copiers and sharable.
var wire struct {
	bytes.Buffer
	encoder *gob.Encoder
	decoder *gob.Decoder
}

func throughGob(to, from reflect.Value) error {
	if wire.encoder == nil {
		wire.encoder, wire.decoder = gob.NewEncoder(&wire.Buffer), gob.NewDecoder(&wire.Buffer)
	}
	err := wire.encoder.EncodeValue(from)
	if err == nil {
		err = wire.decoder.DecodeValue(to)
	}
	if err != nil {
		wire.Buffer, wire.encoder = bytes.Buffer{}, nil
	}
	return err
}

// A copier does to a value what gob would do, or returns false.
type copier func(to, from reflect.Value) bool

// nil for a type that only gob can copy.
var copiers = map[reflect.Type]copier{}

func copierOf(t reflect.Type) copier {
	known, isKnown := copiers[t]
	if !isKnown {
		copiers[t] = nil // A type that contains itself is left to gob.
		known = makeCopier(t)
		copiers[t] = known
	}
	return known
}

func isScalar(t reflect.Type) bool { return t.Kind() <= reflect.Uint64 || t.Kind() == reflect.String }

func makeCopier(t reflect.Type) copier {
	_, forGob := reflect.PointerTo(t).MethodByName("GobEncode")
	_, isBinary := reflect.PointerTo(t).MethodByName("MarshalBinary")
	switch {
	case forGob || isBinary:
		return nil
	case isScalar(t):
		return func(to, from reflect.Value) bool {
			if !from.IsZero() {
				to.Set(from)
			}
			return true
		}
	case t.Kind() == reflect.Interface:
		return func(to, from reflect.Value) bool {
			if from.IsNil() {
				return true
			}
			if !isSharable(from.Elem()) {
				return false
			}
			to.Set(from)
			return true
		}
	case t.Kind() == reflect.Slice:
		return sliceCopier(t)
	case t.Kind() == reflect.Struct:
		return structCopier(t)
	}
	return nil
}

func sliceCopier(t reflect.Type) copier {
	item := copierOf(t.Elem())
	if item == nil {
		return nil
	}
	return func(to, from reflect.Value) bool {
		length := from.Len()
		if length == 0 {
			return true
		} else if !to.IsNil() {
			return false // gob writes into the old items.
		}
		if to.Set(reflect.MakeSlice(t, length, length)); isScalar(t.Elem()) {
			return reflect.Copy(to, from) == length
		}
		for i := range length {
			if !item(to.Index(i), from.Index(i)) {
				return false
			}
		}
		return true
	}
}

func structCopier(t reflect.Type) copier {
	fields, isSent := make([]copier, t.NumField()), false
	for i := range fields {
		if t.Field(i).IsExported() {
			if fields[i], isSent = copierOf(t.Field(i).Type), true; fields[i] == nil {
				return nil
			}
		}
	}
	if !isSent {
		return nil
	}
	return func(to, from reflect.Value) bool {
		for i, field := range fields {
			if field != nil && !field(to.Field(i), from.Field(i)) {
				return false
			}
		}
		return true
	}
}

// The types whose values in an interface nobody can change, and gob returns as they are.
var sharable = map[reflect.Type]bool{}

func isSharable(v reflect.Value) bool {
	t := v.Type()
	is, isKnown := sharable[t]
	if !isKnown {
		original, copied := v.Interface(), any(nil)
		is = isConstant(t) && throughGob(reflect.ValueOf(&copied), reflect.ValueOf(&original)) == nil && reflect.TypeOf(copied) == t
		sharable[t] = is
	}
	return is
}

func isConstant(t reflect.Type) bool {
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		if !t.Field(i).IsExported() || !isConstant(t.Field(i).Type) {
			return false
		}
	}
	return (isScalar(t) || t.Kind() == reflect.Struct) && copierOf(t) != nil
}

// transfer writes a value into the one that a pointer points to.
func transfer(to, from reflect.Value) error {
	source := reflect.Indirect(from)
	if to.Kind() == reflect.Pointer && !to.IsNil() && to.Type().Elem() == source.Type() && source.Kind() == reflect.Struct {
		// What a copier has written before it gives up, gob writes again.
		if copyDirectly := copierOf(source.Type()); copyDirectly != nil && copyDirectly(to.Elem(), source) {
			return nil
		}
	}
	return throughGob(to, from)
}

// copyOf returns a value of the same type that shares nothing changeable with the original.
func (w *world) copyOf(original reflect.Value) reflect.Value {
	if !reflect.Indirect(original).IsValid() {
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
	if err := transfer(to, from); err != nil {
		w.giveUp("a message cannot be sent: " + err.Error())
		w.stopIfDead(nil)
	}
}
