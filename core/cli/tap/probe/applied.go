package probe

import "reflect"

// An Applied is an ApplyMsg of any edition. It is neither a command nor a snapshot if the course would ignore it.
type Applied struct {
	IsCommand, IsSnapshot bool
	IsUnknown             bool // whether its type lacks the fields that say what it is or holds
	Index, Term           int
	Command               any
	Data                  []byte
}

// ReadApplied also reads the form from before 2018, which has Index and UseSnapshot, and no CommandValid.
func ReadApplied(message any) Applied {
	v := reflect.Indirect(reflect.ValueOf(message))
	if v.Kind() != reflect.Struct {
		return Applied{IsUnknown: true}
	}
	is := func(name string) bool {
		field := v.FieldByName(name)
		return field.Kind() == reflect.Bool && field.Bool()
	}
	if is("SnapshotValid") {
		index, hasIndex := NumberIn(v.FieldByName("SnapshotIndex"))
		term, _ := NumberIn(v.FieldByName("SnapshotTerm"))
		data, hasData := BytesIn(v.FieldByName("Snapshot"))
		return Applied{IsSnapshot: hasIndex, IsUnknown: !hasIndex || !hasData, Index: index, Term: term, Data: data}
	}
	index, hasIndex := NumberIn(v.FieldByName("CommandIndex"))
	if !hasIndex {
		index, hasIndex = NumberIn(v.FieldByName("Index"))
	}
	command, hasFlag := v.FieldByName("Command"), v.FieldByName("CommandValid").Kind() == reflect.Bool
	switch {
	case !hasIndex || !command.IsValid() || !hasFlag && hasOwnFields(v.Type()):
		return Applied{IsUnknown: true}
	case is("CommandValid") || !hasFlag && !is("UseSnapshot") && index > 0:
		return Applied{IsCommand: true, Index: index, Command: command.Interface()}
	}
	return Applied{Command: command.Interface()}
}

// hasOwnFields returns whether a message has a field that may say whether it is a command, in a way of its own.
func hasOwnFields(message reflect.Type) bool {
	for i := 0; i < message.NumField(); i++ {
		switch message.Field(i).Name {
		case "Index", "Term", "Command", "CommandIndex", "CommandTerm", "UseSnapshot", "Snapshot", "SnapshotValid", "SnapshotIndex", "SnapshotTerm":
		default:
			return true
		}
	}
	return false
}

// NumberIn reads an integer of any type.
func NumberIn(v reflect.Value) (number int, ok bool) {
	if v.CanInt() {
		return int(v.Int()), true
	} else if v.CanUint() {
		return int(v.Uint()), true
	}
	return 0, false
}

// BytesIn reads a slice of bytes of any type.
func BytesIn(v reflect.Value) (data []byte, ok bool) {
	if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
		return v.Bytes(), true
	}
	return nil, false
}
