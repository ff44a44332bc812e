# libFuzzer programs, one a source. tests/fuzz/run builds and runs them: those of the preset "fuzz", which is optimised, or for a short run
# those of "asan", which has its libraries built already.

file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/*_fuzz.cpp")
add_custom_target(fuzz)
foreach(source IN LISTS sources)
    get_filename_component(name "${source}" NAME_WE)
    add_executable(${name} EXCLUDE_FROM_ALL "${source}")
    target_link_libraries(${name} PRIVATE howdah_core howdah_options)
    target_link_options(${name} PRIVATE -fsanitize=fuzzer)
    add_dependencies(fuzz ${name})
endforeach()

# libFuzzer has to see where an input leads. Counters cost the tests next to nothing; what "fuzz" traces besides, the values of comparisons, would.
if(HOWDAH_SANITIZE STREQUAL "address")
    foreach(folder IN ITEMS base project import secrets tls kit remote facts record adopt cluster run workflow)
        target_compile_options(howdah_${folder} PRIVATE -fsanitize-coverage=inline-8bit-counters,pc-table)
    endforeach()
endif()
