#include "system.hpp"

#include <fcntl.h>
#include <io.h>
#include <windows.h>

#include <cstdio>

namespace adapter {

#ifdef _MSC_VER
const char *const compiler = "MSVC";
#else
const char *const compiler = __VERSION__;
#endif

void use_binary_streams() {
    _setmode(_fileno(stdin), _O_BINARY);
    _setmode(_fileno(stdout), _O_BINARY);
}

Counter find_function(const char *name) { return GetProcAddress(GetModuleHandleA("eventbroker-2.dll"), name); }

} // namespace adapter
