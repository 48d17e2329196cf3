# C++ that shares its process with Python.
find_package(Python 3.15 REQUIRED COMPONENTS Interpreter Development.Module)

Python_add_library(embed MODULE main.cpp)
target_link_libraries(embed PRIVATE eventbroker::eventbroker)
set_target_properties(embed PROPERTIES NO_SYSTEM_FROM_IMPORTED OFF) # hides warnings in Python's headers
eventbroker_copy_dll(embed)

set(script "import ctypes, sys\nctypes.PyDLL(sys.argv[1]).run()")
add_test(NAME embed COMMAND Python::Interpreter -c "${script}" $<TARGET_FILE:embed>)
set(environment PYTHONDONTWRITEBYTECODE=1 "PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}:${repository}/bindings/python/src"
                "EVENTBROKER_LIBRARY=${library}")
set_tests_properties(embed PROPERTIES TIMEOUT 600 ENVIRONMENT "${environment}")
