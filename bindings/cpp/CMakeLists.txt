# The C++ binding consists of headers and libeventbroker.
cmake_minimum_required(VERSION 4.4)
get_filename_component(repository "${CMAKE_CURRENT_SOURCE_DIR}/../.." ABSOLUTE)
file(STRINGS "${repository}/cabi/eventbroker.h" version REGEX "^#define EB_VERSION ")
string(REGEX REPLACE "^.*\"(.*)\"$" "\\1" version "${version}")
project(eventbroker VERSION "${version}" LANGUAGES C)

if(CMAKE_SYSTEM_NAME STREQUAL "Windows")
  include(cmake/windows.cmake)
elseif(CMAKE_SYSTEM_NAME MATCHES "^(Linux|Darwin)$")
  include(cmake/unix.cmake)
else()
  message(FATAL_ERROR "eventbroker is for Linux, macOS, and Windows on x86-64; this is ${CMAKE_SYSTEM_NAME}")
endif()
include(cmake/eventbrokerSystem.cmake)

set(EVENTBROKER_LIBRARY_DIR "" CACHE PATH "folder of a built ${library_name}; without it, Go builds the library")

eventbroker_locate("${EVENTBROKER_LIBRARY_DIR}")
if(NOT EVENTBROKER_LIBRARY_DIR OR NOT EXISTS "${library}")
  eventbroker_find_build_command()
  if(NOT build_command)
    message(FATAL_ERROR "set EVENTBROKER_LIBRARY_DIR to the lib folder of a release for ${CMAKE_SYSTEM_PROCESSOR}, "
                        "because Go builds the library only for this machine")
  elseif(EVENTBROKER_LIBRARY_DIR)
    message(NOTICE "EVENTBROKER_LIBRARY_DIR is ${EVENTBROKER_LIBRARY_DIR}, which has no ${library_name}; "
                   "Go will build it there")
  else()
    set(EVENTBROKER_LIBRARY_DIR "${PROJECT_BINARY_DIR}/lib")
  endif()
  set(library "${EVENTBROKER_LIBRARY_DIR}/${library_name}")
  list(TRANSFORM link_files PREPEND "${EVENTBROKER_LIBRARY_DIR}/" OUTPUT_VARIABLE byproducts)
  file(GLOB_RECURSE sources "${repository}/broker/*" "${repository}/cabi/*")
  add_custom_command(
    OUTPUT "${library}"
    BYPRODUCTS ${byproducts}
    COMMAND ${build_command} "${EVENTBROKER_LIBRARY_DIR}"
    DEPENDS "${repository}/go.mod" ${sources}
    COMMENT "Building libeventbroker"
    VERBATIM)
  add_custom_target(eventbroker_library ALL DEPENDS "${library}")
endif()

# find_package(eventbroker) provides the same target.
eventbroker_add_target("${library}" "${EVENTBROKER_LIBRARY_DIR}" "${PROJECT_SOURCE_DIR}/include" "${repository}/cabi")
set_property(TARGET eventbroker::eventbroker PROPERTY IMPORTED_GLOBAL ON)
foreach(target eventbroker::eventbroker eventbroker_import_library)
  if(TARGET ${target} AND TARGET eventbroker_library)
    add_dependencies(${target} eventbroker_library)
  endif()
endforeach()

if(NOT PROJECT_IS_TOP_LEVEL) # the project around this one decides what it installs
  return()
endif()

option(EVENTBROKER_TESTS "build the tests, which need GoogleTest" ON)
set(EVENTBROKER_SANITIZE "" CACHE STRING "sanitizers of the tests, for example address,undefined or thread")
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

# The CMake package and the pkg-config file use relative paths, so you may move the installed files.
set(config_dir "${CMAKE_INSTALL_LIBDIR}/cmake/eventbroker")
set(pkgconfig_dir "${CMAKE_INSTALL_LIBDIR}/pkgconfig")
if(IS_ABSOLUTE "${CMAKE_INSTALL_LIBDIR}") # then they contain the prefix that is known now
  set(pkgconfig_prefix "${CMAKE_INSTALL_PREFIX}")
  install(CODE "cmake_path(SET configured NORMALIZE [[${CMAKE_INSTALL_PREFIX}/]])
                cmake_path(SET given NORMALIZE \"\${CMAKE_INSTALL_PREFIX}/\")
                if(NOT given STREQUAL configured)
                  message(FATAL_ERROR [[CMAKE_INSTALL_LIBDIR is absolute, so use CMAKE_INSTALL_PREFIX instead of --prefix]])
                endif()")
else()
  file(RELATIVE_PATH pkgconfig_prefix "${PROJECT_BINARY_DIR}/${pkgconfig_dir}" "${PROJECT_BINARY_DIR}")
  string(PREPEND pkgconfig_prefix [[${pcfiledir}/]])
endif()
# An absolute folder replaces the prefix.
cmake_path(APPEND pkgconfig_libdir [[${prefix}]] "${CMAKE_INSTALL_LIBDIR}")
cmake_path(APPEND pkgconfig_includedir [[${prefix}]] "${CMAKE_INSTALL_INCLUDEDIR}")
foreach(name pkgconfig_prefix pkgconfig_libdir pkgconfig_includedir)
  string(REPLACE " " [[\ ]] ${name} "${${name}}")
endforeach()
set(library_destination "${CMAKE_INSTALL_${library_kind}DIR}")
configure_package_config_file(cmake/eventbrokerConfig.cmake.in eventbrokerConfig.cmake INSTALL_DESTINATION "${config_dir}"
                              PATH_VARS library_destination CMAKE_INSTALL_LIBDIR CMAKE_INSTALL_INCLUDEDIR)
write_basic_package_version_file(eventbrokerConfigVersion.cmake COMPATIBILITY SameMajorVersion)
configure_file(cmake/eventbroker.pc.in eventbroker.pc @ONLY)

if(TARGET eventbroker_library) # so that `cmake --install` works without `cmake --build`
  install(CODE "if(NOT EXISTS [[${library}]])
                  execute_process(COMMAND [[${CMAKE_COMMAND}]] --build [[${PROJECT_BINARY_DIR}]]
                                          --target eventbroker_library COMMAND_ERROR_IS_FATAL ANY)
                endif()")
endif()
install(FILES "${library}" TYPE ${library_kind})
list(TRANSFORM link_files PREPEND "${EVENTBROKER_LIBRARY_DIR}/")
install(FILES ${link_files} TYPE LIB)
install(FILES "${repository}/cabi/eventbroker.h" TYPE INCLUDE)
install(DIRECTORY include/eventbroker TYPE INCLUDE)
install(FILES "${PROJECT_BINARY_DIR}/eventbrokerConfig.cmake" "${PROJECT_BINARY_DIR}/eventbrokerConfigVersion.cmake"
              cmake/eventbrokerSystem.cmake DESTINATION "${config_dir}")
install(FILES "${PROJECT_BINARY_DIR}/eventbroker.pc" DESTINATION "${pkgconfig_dir}")
install(FILES "${repository}/LICENSE" "${repository}/cabi/NOTICES" TYPE DOC)

if(EVENTBROKER_TESTS)
  enable_language(CXX)
  find_package(Threads REQUIRED)
  enable_testing()
  add_subdirectory(tests)
endif()
