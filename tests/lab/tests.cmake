# Registers each line of the manifest with CTest, labelled with its tier and with scenario-NAME.

set(lab "${CMAKE_CURRENT_LIST_DIR}")
add_executable(detached_on_a_host "${lab}/programs/detached_on_a_host.cpp")
target_link_libraries(detached_on_a_host PRIVATE howdah_options howdah_run howdah_test_support howdah_test_main)
set_target_properties(detached_on_a_host PROPERTIES UNITY_BUILD OFF) # a joined source has no fixtures of its own
add_custom_target(programs DEPENDS howdahctl detached_on_a_host $<TARGET_NAME_IF_EXISTS:howdah>)
set(environment "HOWDAHCTL=$<TARGET_FILE:howdahctl>;HOWDAH_DETACHED_ON_A_HOST=$<TARGET_FILE:detached_on_a_host>")
if(HOWDAH_BUILD_DESKTOP)
    list(APPEND environment "HOWDAH=$<TARGET_FILE:howdah>")
endif()

# The pool: CTest gives each test a free lab. A lab needs a core and about 6 GB.
execute_process(COMMAND "${CMAKE_SOURCE_DIR}/packaging/count-jobs" 6000 OUTPUT_VARIABLE count OUTPUT_STRIP_TRAILING_WHITESPACE)
set(labs a b c d e f g h)
list(SUBLIST labs 0 ${count} labs)
list(TRANSFORM labs REPLACE "(.)" [[{"id": "\1"}]])
list(JOIN labs ", " labs)
set(CTEST_RESOURCE_SPEC_FILE "${CMAKE_BINARY_DIR}/labs.json")
file(WRITE "${CTEST_RESOURCE_SPEC_FILE}" "{\"version\": {\"major\": 1, \"minor\": 0}, \"local\": [{\"labs\": [${labs}]}]}\n")

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${lab}/manifest")
file(STRINGS "${lab}/manifest" entries REGEX "^[a-z]")
cmake_host_system_information(RESULT release QUERY DISTRIB_VERSION_ID)
if(NOT release STREQUAL "12")
    list(FILTER entries EXCLUDE REGEX "^package-12 ") # packages do not install on a release older than the one that built them
endif()
foreach(entry IN LISTS entries)
    separate_arguments(entry UNIX_COMMAND "${entry}")
    list(POP_FRONT entry name tier turn hosts minutes)
    string(REGEX REPLACE "/.*" "" minutes "${minutes}")
    math(EXPR cost "1000 + ${minutes}")
    set(test ${name})
    if(tier STREQUAL "faults")
        set(test faults-${name})
    elseif(NOT tier STREQUAL "package")
        set(test lab-${name})
    endif()
    # With --pdeathsig, a test does not outlive a run that is killed.
    add_test(NAME ${test} COMMAND setpriv --pdeathsig TERM "${lab}/pool" "${lab}/run-test" ${name} "${CMAKE_SOURCE_DIR}/build/results/${test}")
    # run-test has its own time limit. COST starts the longest test first, and all of them before the sanitizers.
    set_tests_properties(${test} PROPERTIES LABELS "${tier};scenario-${name}" RESOURCE_GROUPS labs:1 FIXTURES_REQUIRED lab
        ENVIRONMENT "${environment}" SKIP_RETURN_CODE 77 TIMEOUT 86400 COST ${cost})
    if(name MATCHES "^(real-kernel|qualify)$") # an emulated machine needs all cores
        set_property(TEST ${test} PROPERTY RUN_SERIAL ON)
    endif()
endforeach()
add_test(NAME lab-down COMMAND "${lab}/lab" down)
set_tests_properties(lab-down PROPERTIES FIXTURES_CLEANUP lab)
