package gocall

import "reflect"

// addEventForms adds the operations that Go's event broker offers through other methods. It finds the types by
// reflection, because the tests of package event import this package.
func addEventForms(found map[string]any, broker reflect.Value) {
	create := broker.MethodByName("CreateGroup")
	text := reflect.TypeFor[string]()
	start := broker.MethodByName("SeekTo").Type().In(2)
	order, _ := broker.MethodByName("JoinWith").Type().In(3).FieldByName("Order")
	found["create_group"] = withParameters(create, text, text, reflect.SliceOf(order.Type))
	found["create_group_at"] = withParameters(create, text, text, start, reflect.SliceOf(order.Type))

	failures := broker.MethodByName("Failures")
	found["dead_letters"] = func(topic, group string) (records []any, err error) {
		out := failures.Call([]reflect.Value{reflect.ValueOf(topic), reflect.ValueOf(group)})
		for _, failure := range out[0].Seq2() {
			records = append(records, failure.FieldByName("Record").Interface())
		}
		err, _ = out[1].Interface().(error)
		return records, err
	}
}

// withParameters returns a variadic function with these parameters, which passes its arguments to the method.
func withParameters(method reflect.Value, in ...reflect.Type) any {
	out := []reflect.Type{method.Type().Out(0), method.Type().Out(1)}
	return reflect.MakeFunc(reflect.FuncOf(in, out, true), func(args []reflect.Value) []reflect.Value {
		args, optional := args[:len(args)-1], args[len(args)-1]
		for _, arg := range optional.Seq2() {
			args = append(args, arg)
		}
		return method.Call(args)
	}).Interface()
}
