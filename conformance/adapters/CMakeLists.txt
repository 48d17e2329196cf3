# The adapters in C and C++: adapter-c and adapter-cpp in build/bin, or in build/windows/bin. Only their linking needs
# the library, so the target `objects` can be compiled while Go builds it.
cmake_minimum_required(VERSION 4.4)
project(eventbroker_adapters LANGUAGES CXX)

get_filename_component(repository "${PROJECT_SOURCE_DIR}/../.." ABSOLUTE)
include("${repository}/cabi/test/system.cmake")
# The empty expression keeps Visual Studio from adding a folder for each configuration.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${kit}/bin$<0:>" CACHE PATH "folder of the adapters")

find_package(Threads REQUIRED)
find_path(EVENTBROKER_JSON_DIR nlohmann/json.hpp PATHS /usr/include DOC "folder that contains nlohmann/json.hpp")
if(NOT EXISTS "${EVENTBROKER_JSON_DIR}/nlohmann/json.hpp")
  message(FATAL_ERROR "The adapters need nlohmann/json. Install it with: apt-get install nlohmann-json3-dev, "
                      "or set EVENTBROKER_JSON_DIR to the folder that contains nlohmann/json.hpp")
endif()
# A copy, because the other headers in that folder may be for another system.
file(REAL_PATH "${EVENTBROKER_JSON_DIR}/nlohmann" headers) # Homebrew has a link
file(COPY "${headers}/" DESTINATION json/nlohmann)
include_directories(SYSTEM "${PROJECT_BINARY_DIR}/json")

add_compile_options(${warnings})
include_directories("${repository}/bindings/cpp/include" "${repository}/cabi")
link_libraries(Threads::Threads)
if(WIN32)
  set(library "${kit}/lib/eventbroker.lib")
else()
  set(library eventbroker)
  link_directories("${kit}/lib")
endif()

# Debian's linker for MinGW needs minutes for this many instances of templates, and LLD less than a second.
# Debian's compiler ignores -fuse-ld, so a file of specs names the linker.
find_program(EVENTBROKER_LLD ld.lld)
if(MINGW AND CMAKE_CROSSCOMPILING AND EVENTBROKER_LLD)
  file(WRITE "${PROJECT_BINARY_DIR}/lld.specs" "*linker:\nld.lld\n")
  add_link_options("-specs=${PROJECT_BINARY_DIR}/lld.specs")
endif()

# Optimization pays only for the code that reads and writes JSON.
add_library(protocol OBJECT native/protocol.cpp native/services.cpp native/system_${system}.cpp)
set_source_files_properties(native/system_${system}.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_compile_options(protocol PRIVATE ${optimize})
add_custom_target(objects DEPENDS protocol)

# Each adapter is compiled as one file, because every file would instantiate the JSON library again.
# So a name may be defined only once among its files, even in an unnamed namespace.
foreach(surface c cpp)
  file(GLOB sources CONFIGURE_DEPENDS native/${surface}_*.cpp)
  add_library(${surface} OBJECT ${sources})
  add_dependencies(objects ${surface})
  set_target_properties(protocol ${surface} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
  # The linker takes the first instance of a template, which is the optimized one.
  add_executable(adapter-${surface} $<TARGET_OBJECTS:protocol> $<TARGET_OBJECTS:${surface}>)
  target_link_libraries(adapter-${surface} PRIVATE ${library} ${CMAKE_DL_LIBS})
endforeach()
