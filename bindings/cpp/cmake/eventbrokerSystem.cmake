# What differs by system for the target eventbroker::eventbroker. It is installed, because one release for Windows
# serves both MinGW and Microsoft's compiler.

# eventbroker_add_target(LIBRARY LINK_DIR INCLUDE_DIR...): LINK_DIR has the files for the linker.
function(eventbroker_add_target library link_dir)
  set(target eventbroker::eventbroker)
  add_library(${target} SHARED IMPORTED)
  set_target_properties(${target} PROPERTIES IMPORTED_LOCATION "${library}" INTERFACE_INCLUDE_DIRECTORIES "${ARGN}")
  # If any folder enables C++, CMake checks this feature also in a folder that has no C++ compiler, and fails.
  set_property(TARGET ${target} PROPERTY INTERFACE_COMPILE_FEATURES "$<$<BOOL:$<CXX_COMPILER_ID>>:cxx_std_23>")
  if(MSVC)
    # With /OPT:REF, the default of release builds, Microsoft's linker drops parts of an import library from MinGW.
    set(import_library "${CMAKE_BINARY_DIR}/eventbroker_msvc.lib")
    if(NOT TARGET eventbroker_import_library)
      add_custom_command(
        OUTPUT "${import_library}"
        COMMAND "${CMAKE_AR}" /nologo /machine:x64 "/def:${link_dir}/eventbroker.def" "/out:${import_library}"
        DEPENDS "${library}"
        VERBATIM)
      add_custom_target(eventbroker_import_library DEPENDS "${import_library}")
    endif()
    add_dependencies(${target} eventbroker_import_library)
    set_property(TARGET ${target} PROPERTY IMPORTED_IMPLIB "${import_library}")
  elseif(WIN32)
    set_property(TARGET ${target} PROPERTY IMPORTED_IMPLIB "${link_dir}/eventbroker.lib")
  else()
    # CUDA's nvcc does not know this flag.
    set_target_properties(${target} PROPERTIES INTERFACE_COMPILE_OPTIONS "$<$<COMPILE_LANGUAGE:C,CXX>:-pthread>"
                                               INTERFACE_LINK_OPTIONS "$<HOST_LINK:-pthread>")
  endif()
  if(APPLE) # otherwise CMake adds no rpath
    set_property(TARGET ${target} PROPERTY IMPORTED_SONAME @rpath/libeventbroker.so.2)
  endif()
endfunction()

# eventbroker_copy_dll(PROGRAM): copies the DLL next to the program, because Windows has no rpath. On other systems,
# it does nothing.
function(eventbroker_copy_dll program)
  if(WIN32)
    add_custom_command(
      TARGET ${program} POST_BUILD
      COMMAND "${CMAKE_COMMAND}" -E copy_if_different $<TARGET_FILE:eventbroker::eventbroker> $<TARGET_FILE_DIR:${program}>
      VERBATIM)
    # Otherwise a new DLL with the same functions would not be copied.
    set_property(TARGET ${program} APPEND PROPERTY LINK_DEPENDS $<TARGET_FILE:eventbroker::eventbroker>)
  endif()
endfunction()
