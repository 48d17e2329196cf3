# The library's files on Windows, and the command that builds them without Bash. unix.cmake describes the interface.
include("${CMAKE_CURRENT_LIST_DIR}/go.cmake")
set(library_name eventbroker-2.dll)
set(link_files eventbroker.lib eventbroker.def)
set(library_kind BIN)
set(thread_flag "")

set(processor "${CMAKE_C_COMPILER_ARCHITECTURE_ID}") # empty for MinGW before CMake 4.1
if(NOT processor)
  set(processor "${CMAKE_SYSTEM_PROCESSOR}")
endif()
if(processor MATCHES "^(ARM|arm|aarch)" OR NOT CMAKE_SIZEOF_VOID_P EQUAL 8)
  math(EXPR bits "8 * ${CMAKE_SIZEOF_VOID_P}")
  message(FATAL_ERROR "eventbroker is for Linux, macOS, and Windows on x86-64; this is Windows on ${processor} (${bits} bits)")
endif()

function(eventbroker_locate folder)
  set(library "${folder}/${library_name}" PARENT_SCOPE)
  get_filename_component(installed "${folder}/../bin/${library_name}" ABSOLUTE)
  if(NOT EXISTS "${folder}/${library_name}" AND EXISTS "${folder}/eventbroker.lib" AND EXISTS "${installed}")
    set(library "${installed}" PARENT_SCOPE)
  endif()
endfunction()

function(eventbroker_find_build_command)
  find_program(EVENTBROKER_GO go DOC "Go, which builds the library")
  if(NOT EVENTBROKER_GO)
    message(FATAL_ERROR "go is missing; install Go 1.27 or later (https://go.dev/doc/install)")
  endif()
  eventbroker_refuse_old_go("${EVENTBROKER_GO}")
  if(MINGW)
    set(compiler "CC=\"${CMAKE_C_COMPILER}\"")
  else() # Go cannot use Microsoft's compiler, so it searches the PATH for gcc
    set(compiler --unset=CC)
  endif()
  set(build_command "${CMAKE_COMMAND}" -E env --unset=GOOS --unset=GOARCH GOWORK=off "${compiler}"
                    "${EVENTBROKER_GO}" -C "${repository}" tool buildlib -target windows/amd64 PARENT_SCOPE)
endfunction()
