package broker

// CheckIdentifier returns an [*ArgumentError] unless value has 1 to 64 characters out of
// A-Z a-z 0-9 _ and -.
//
// Deprecated: Use [Limits.CheckName].
func CheckIdentifier(argument, value string) error {
	return new(Limits).CheckName(argument, value)
}

// CheckPayload returns an [*ArgumentError] unless value is valid UTF-8 of at most limit bytes.
//
// Deprecated: Use [Limits.CheckPayload].
func CheckPayload(value string, limit int) error {
	return (&Limits{MaxPayload: limit}).CheckPayload(value)
}

// PayloadLimit returns the limit in bytes that the option MaxPayload chooses, or an
// [*ArgumentError] if the option is out of range.
//
// Deprecated: Use [NewLimits].
func PayloadLimit(maxPayload int) (int, error) {
	limits, err := NewLimits(Options{MaxPayload: maxPayload})
	return limits.MaxPayload, err
}

// UnknownTopic returns the [*ArgumentError] for a topic that was not found.
//
// Deprecated: Use [Limits.UnknownTopic].
func UnknownTopic(topic string) error {
	return new(Limits).UnknownTopic(topic)
}
