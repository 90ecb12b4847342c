package rpc

import (
	"bytes"
	"encoding"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"log"
	"reflect"
	"unicode/utf8"
)

// body is the body of a message, by field. Decoding into a struct would ignore case, and confuse
// our "type" with a lab's "Type".
type body map[string]json.RawMessage

// encodeBody writes arguments or a reply as the body of a message. Their exported fields become
// its fields, so splitbrain can read them. If JSON would change a value, such as an int in an
// interface, the field "gob" also has the whole value.
func encodeBody(kind, idField string, id int64, value reflect.Value) json.RawMessage {
	text := fmt.Appendf(nil, `{"type":%q,%q:%d`, kind, idField, id)
	value = reflect.Indirect(value)
	if value.Kind() == reflect.Struct {
		text = appendFields(text, value)
	}
	if value.Kind() != reflect.Struct || !survivesJSON(value) {
		var data bytes.Buffer
		if err := gob.NewEncoder(&data).EncodeValue(value); err != nil {
			log.Fatal(kind, ": ", err)
		}
		text = fmt.Appendf(text, `,"gob":%s`, marshal(data.Bytes()))
	}
	return append(text, '}')
}

// appendFields uses the names that the fields have in Go. They begin with a capital letter, so
// they differ from those of the protocol.
func appendFields(text []byte, value reflect.Value) []byte {
	for i := range value.NumField() {
		field := value.Type().Field(i)
		if !field.IsExported() {
			continue
		}
		if inner := reflect.Indirect(value.Field(i)); field.Anonymous && inner.Kind() == reflect.Struct {
			text = appendFields(text, inner)
		} else if data, err := json.Marshal(value.Field(i).Interface()); err == nil {
			text = fmt.Appendf(text, `,%q:%s`, field.Name, data)
		}
	}
	return text
}

// survivesJSON reports whether a value certainly arrives as it would with gob, which the labs use.
func survivesJSON(value reflect.Value) bool {
	if hasOwnEncoding(value.Type()) {
		return false
	}
	switch value.Kind() {
	case reflect.Bool:
		return true
	case reflect.String:
		return utf8.ValidString(value.String())
	case reflect.Interface:
		return value.IsNil() || value.Elem().Type() == reflect.TypeFor[string]() && survivesJSON(value.Elem())
	case reflect.Pointer:
		return value.IsNil() || value.Elem().Kind() == reflect.Struct && survivesJSON(value.Elem())
	case reflect.Slice:
		if value.Type() == reflect.TypeFor[[]byte]() {
			return true
		}
		for i := range value.Len() {
			if !survivesJSON(value.Index(i)) {
				return false
			}
		}
		return true
	case reflect.Struct:
		for i := range value.NumField() {
			field := value.Type().Field(i)
			if field.Anonymous || field.Tag != "" || field.IsExported() && !survivesJSON(value.Field(i)) {
				return false
			}
		}
		return true
	}
	return value.CanInt() || value.CanUint()
}

func hasOwnEncoding(t reflect.Type) bool {
	switch reflect.Zero(reflect.PointerTo(t)).Interface().(type) {
	case json.Marshaler, gob.GobEncoder, encoding.TextMarshaler, encoding.BinaryMarshaler:
		return true
	}
	return false
}

// decode fills in the arguments or the reply that target points to.
func (b body) decode(target reflect.Value) {
	if b["gob"] != nil {
		var data []byte
		unmarshal(b["gob"], &data)
		if err := gob.NewDecoder(bytes.NewReader(data)).DecodeValue(target); err != nil {
			log.Fatalf("%s: %v", b["type"], err)
		}
		return
	}
	for target.Kind() == reflect.Pointer {
		if target.IsNil() {
			target.Set(reflect.New(target.Type().Elem()))
		}
		target = target.Elem()
	}
	for name, text := range b {
		if field := target.FieldByName(name); field.CanSet() {
			sent := reflect.New(field.Type())
			unmarshal(text, sent.Interface())
			copyNonZero(field, sent.Elem())
		}
	}
}

// copyNonZero does what gob does: it leaves out zero values and empty slices. Labs can depend on
// that, for example with "if args.Entries == nil".
func copyNonZero(to, from reflect.Value) {
	switch {
	case from.IsZero():
	case from.Kind() == reflect.Struct:
		for i := range from.NumField() {
			copyNonZero(to.Field(i), from.Field(i))
		}
	case from.Kind() != reflect.Slice || from.Len() > 0:
		to.Set(from)
	}
}

func marshal(value any) []byte {
	text, err := json.Marshal(value)
	if err != nil {
		log.Fatal(err)
	}
	return text
}

// unmarshal keeps all digits of numbers.
func unmarshal(text []byte, value any) {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	if err := decoder.Decode(value); err != nil {
		log.Fatalf("%v: %s", err, text)
	}
}
