# libFuzzer programs, one a source; only under the preset "fuzz". tests/fuzz/run builds and runs them.

# The readers of foreign text and what judges what they read, in one library: with all of core twice as much would have to be built.
file(GLOB readers CONFIGURE_DEPENDS
    "${CMAKE_SOURCE_DIR}/core/base/*.cpp"
    "${CMAKE_SOURCE_DIR}/core/project/*.cpp"
    "${CMAKE_SOURCE_DIR}/core/import/*.cpp"
    "${CMAKE_SOURCE_DIR}/core/facts/*.cpp"
    "${CMAKE_SOURCE_DIR}/core/cluster/alert*.cpp")
list(FILTER readers EXCLUDE REGEX "/(fact_script|gather)\\.cpp$") # what asks the hosts
foreach(reader IN ITEMS
        adopt/found_server
        cluster/ahead_of_leader cluster/balancer_status cluster/cluster_journal
        cluster/cluster_status cluster/cluster_status_json cluster/config_drift cluster/dynamic_config cluster/etcd_status
        cluster/events cluster/held_election cluster/journal_line cluster/live_settings cluster/member_detail
        cluster/pending_setting cluster/rest_request cluster/restorable cluster/running_cluster cluster/setting_text
        cluster/what_if
        remote/command
        run/detached_script run/event_json run/line_splitter run/run_lock_script
        secrets/secrets_json
        tls/certificate)
    list(APPEND readers "${CMAKE_SOURCE_DIR}/core/${reader}.cpp")
endforeach()
add_library(howdah_readers STATIC ${readers})
target_include_directories(howdah_readers PUBLIC "${CMAKE_SOURCE_DIR}")
target_link_libraries(howdah_readers
    PUBLIC Qt6::Core tl::expected howdah_options
    PRIVATE yaml-cpp::yaml-cpp OpenSSL::Crypto)
set_target_properties(howdah_readers PROPERTIES AUTOMOC OFF)
qt_add_resources(howdah_readers parameters PREFIX /parameters BASE "${CMAKE_SOURCE_DIR}/core/project" FILES "${CMAKE_SOURCE_DIR}/core/project/parameters.txt")

foreach(name IN ITEMS facts project import status watch journal certificate)
    add_executable(${name}_fuzz ${name}_fuzz.cpp)
    target_link_libraries(${name}_fuzz PRIVATE howdah_readers)
    target_link_options(${name}_fuzz PRIVATE -fsanitize=fuzzer)
    set_target_properties(${name}_fuzz PROPERTIES AUTOMOC OFF)
    list(APPEND targets ${name}_fuzz)
endforeach()
add_custom_target(fuzz DEPENDS ${targets})
