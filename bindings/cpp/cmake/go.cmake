# Asks Go in the module, where an older Go may switch to the version that go.mod names.
function(eventbroker_refuse_old_go go)
  execute_process(COMMAND "${CMAKE_COMMAND}" -E env GOWORK=off "${go}" version
                  WORKING_DIRECTORY "${repository}" OUTPUT_VARIABLE answer ERROR_QUIET)
  if(answer MATCHES "go(1\\.[0-9]+)" AND CMAKE_MATCH_1 VERSION_LESS 1.27)
    message(FATAL_ERROR "Go ${CMAKE_MATCH_1} is too old; install Go 1.27 or later (https://go.dev/doc/install)")
  endif()
endfunction()
