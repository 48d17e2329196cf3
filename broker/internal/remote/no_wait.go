package remote

import "context"

type (
	noWaitKey struct{}
	syncLater struct{} // a value of noWaitKey
)

// WithoutWaiting returns a context for calls that fail with broker.ErrWouldWait in place of waiting.
func WithoutWaiting(ctx context.Context) context.Context {
	return context.WithValue(ctx, noWaitKey{}, true)
}

// WithSyncLater is [WithoutWaiting], and asks a send for [Request.SyncsLater].
func WithSyncLater(ctx context.Context) context.Context {
	return context.WithValue(ctx, noWaitKey{}, syncLater{})
}

// SyncsLater reports whether the context is from [WithSyncLater].
func SyncsLater(ctx context.Context) bool { return ctx.Value(noWaitKey{}) == syncLater{} }

// MayWait reports whether the context is not from [WithoutWaiting].
func MayWait(ctx context.Context) bool { return ctx.Value(noWaitKey{}) == nil }

// WithWaiting undoes [WithoutWaiting].
func WithWaiting(ctx context.Context) context.Context {
	if MayWait(ctx) {
		return ctx
	}
	return context.WithValue(ctx, noWaitKey{}, nil)
}
