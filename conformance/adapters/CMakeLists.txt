# The adapters in C and C++: build/bin/adapter-c and build/bin/adapter-cpp.
cmake_minimum_required(VERSION 3.22)
project(eventbroker_adapters LANGUAGES CXX)

get_filename_component(repository "${PROJECT_SOURCE_DIR}/../.." ABSOLUTE)
set(EVENTBROKER_LIBRARY_DIR "${repository}/build/lib" CACHE PATH "folder of libeventbroker.so.1")
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${repository}/build/bin" CACHE PATH "folder of the adapters")

add_subdirectory("${repository}/bindings/cpp" binding EXCLUDE_FROM_ALL)

find_package(Threads REQUIRED)
find_package(nlohmann_json 3.9 QUIET)
if(NOT nlohmann_json_FOUND)
  message(FATAL_ERROR "The adapters need nlohmann/json. Install it with: apt-get install nlohmann-json3-dev")
endif()

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE RelWithDebInfo)
endif()
set(CMAKE_CXX_STANDARD 17)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_NO_SYSTEM_FROM_IMPORTED ON) # check our headers like our code
add_compile_options(-Wall -Wextra -Wpedantic -Werror)
link_libraries(nlohmann_json::nlohmann_json eventbroker::eventbroker Threads::Threads ${CMAKE_DL_LIBS})

add_library(adapter OBJECT native/protocol.cpp native/services.cpp)
target_precompile_headers(adapter PRIVATE native/adapter.hpp)
foreach(surface c cpp)
  file(GLOB sources native/${surface}_*.cpp)
  add_executable(adapter-${surface} ${sources})
  target_link_libraries(adapter-${surface} PRIVATE adapter)
  target_precompile_headers(adapter-${surface} REUSE_FROM adapter)
endforeach()
