# The library's files on Linux and macOS, and the command that builds them.
include("${CMAKE_CURRENT_LIST_DIR}/go.cmake")
set(library_name libeventbroker.so.2)
set(link_files libeventbroker${CMAKE_SHARED_LIBRARY_SUFFIX})
set(library_kind LIB) # its folder in GNUInstallDirs
set(thread_flag -pthread)

# Sets library to the library's path in the folder.
function(eventbroker_locate folder)
  set(library "${folder}/${library_name}" PARENT_SCOPE)
endfunction()

# Sets build_command, which takes the folder as its last argument, or leaves it empty if Go cannot build the library.
function(eventbroker_find_build_command)
  set(command "${repository}/cabi/build.sh")
  if(CMAKE_CROSSCOMPILING)
    set(command "")
  elseif(APPLE AND CMAKE_OSX_ARCHITECTURES MATCHES ";")
    message(FATAL_ERROR "Go builds the library for one processor, but CMAKE_OSX_ARCHITECTURES is "
                        "${CMAKE_OSX_ARCHITECTURES}: join two libraries with lipo, and set EVENTBROKER_LIBRARY_DIR")
  elseif(APPLE AND CMAKE_OSX_ARCHITECTURES)
    string(REPLACE x86_64 amd64 processor "${CMAKE_OSX_ARCHITECTURES}")
    list(PREPEND command "${CMAKE_COMMAND}" -E env GOARCH=${processor})
  endif()
  if(command)
    eventbroker_refuse_old_go(go)
  endif()
  set(build_command "${command}" PARENT_SCOPE)
endfunction()
