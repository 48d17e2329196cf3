# The standards of the tests of C and C++ and of their adapters, and what differs by system and by compiler.
set(CMAKE_C_STANDARD 23)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # no file imports a module, and CMake leaves scanned files out of unity builds

if(WIN32)
  set(system windows)
  get_filename_component(kit "${CMAKE_CURRENT_LIST_DIR}/../../build/windows" ABSOLUTE)
else()
  set(system unix)
  get_filename_component(kit "${CMAKE_CURRENT_LIST_DIR}/../../build" ABSOLUTE)
endif()

if(MSVC)
  set(warnings /W3)
  add_compile_options(/utf-8 /bigobj /permissive-)
  add_compile_definitions(_CRT_SECURE_NO_WARNINGS _CRT_NONSTDC_NO_WARNINGS)
  add_link_options(/OPT:NOREF) # otherwise the linker drops parts of the import library, which is from MinGW
else()
  set(warnings -Wall -Wextra -Wpedantic -Werror)
  set(optimize -Og)
endif()
if(CMAKE_SYSTEM_NAME STREQUAL Linux)
  # The kit and some steps choose another library with LD_LIBRARY_PATH. Some linkers by default let the rpath win.
  add_link_options(LINKER:--enable-new-dtags)
endif()
if(MINGW)
  add_link_options(-static) # otherwise the programs need the compiler's DLLs
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    add_compile_options(-Wa,-mbig-obj) # for more than 32,767 instances of templates in a file
  endif()
endif()
