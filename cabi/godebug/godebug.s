#include "textflag.h"

#define LENGTH 36

DATA settings<>(SB)/LENGTH, $"asyncpreemptoff=1,gcshrinkstackoff=1"
GLOBL settings<>(SB), RODATA|NOPTR, $LENGTH

// A string is a pointer and a length. The linker prefers this definition to the runtime's, which has no content.
DATA runtime·godebugDefault+0(SB)/8, $settings<>(SB)
DATA runtime·godebugDefault+8(SB)/8, $LENGTH
GLOBL runtime·godebugDefault(SB), NOPTR, $16
