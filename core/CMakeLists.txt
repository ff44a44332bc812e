# One static library a folder. What each may link is the table of ARCHITECTURE.md; tests/unit/layering/layering_test.cpp holds the
# includes against it, because a header of a library that is not linked is still on the include path.

function(howdah_core_library folder)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp" "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.h")
    add_library(howdah_${folder} STATIC ${sources})
    set_target_properties(howdah_${folder} PROPERTIES LINKER_LANGUAGE CXX)
    target_include_directories(howdah_${folder} PUBLIC "${CMAKE_SOURCE_DIR}")
    target_link_libraries(howdah_${folder} PUBLIC Qt6::Core tl::expected ${ARGN} PRIVATE howdah_options)
endfunction()

howdah_core_library(base)
howdah_core_library(manual)
howdah_core_library(project howdah_base)
howdah_core_library(import howdah_base howdah_project)
howdah_core_library(secrets howdah_base)
howdah_core_library(tls howdah_base howdah_project howdah_secrets)
howdah_core_library(remote howdah_base howdah_secrets)
howdah_core_library(tools howdah_remote)
howdah_core_library(facts howdah_base howdah_remote howdah_tools)
howdah_core_library(record howdah_facts howdah_project howdah_secrets)
howdah_core_library(render howdah_base howdah_project)
howdah_core_library(resource howdah_facts howdah_render)
howdah_core_library(platform howdah_facts howdah_project)
howdah_core_library(cluster howdah_base howdah_project howdah_facts howdah_tls)
howdah_core_library(monitoring howdah_cluster howdah_render)
howdah_core_library(plan howdah_monitoring howdah_record howdah_platform howdah_resource howdah_project howdah_secrets howdah_tls)
howdah_core_library(kit howdah_plan)
howdah_core_library(preflight howdah_plan)
howdah_core_library(protection howdah_kit howdah_preflight)
howdah_core_library(run howdah_plan)
howdah_core_library(adopt howdah_plan howdah_cluster)
howdah_core_library(workflow howdah_run howdah_adopt)
howdah_core_library(history howdah_workflow)

target_link_libraries(howdah_base PRIVATE PkgConfig::sodium)
# Qt Network is used for QHostAddress only. It loads its plugins (TLS, network information) on first use, which never happens.
target_link_libraries(howdah_project PUBLIC Qt6::Network PRIVATE yaml-cpp::yaml-cpp)
target_link_libraries(howdah_facts PRIVATE Qt6::Network)
target_link_libraries(howdah_secrets PRIVATE Qt6Keychain::Qt6Keychain PkgConfig::sodium OpenSSL::Crypto)
target_link_libraries(howdah_tls PRIVATE OpenSSL::Crypto)
target_link_libraries(howdah_remote PRIVATE ssh)
target_link_libraries(howdah_render PRIVATE yaml-cpp::yaml-cpp kainjow::mustache)

file(GLOB_RECURSE HOWDAH_TEMPLATES CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/templates/*")
# The text of templates/ is compiled in, so that the program is one file.
qt_add_resources(howdah_render templates PREFIX /templates BASE "${CMAKE_SOURCE_DIR}/templates" FILES ${HOWDAH_TEMPLATES})

# So is what PostgreSQL knows of its parameters.
qt_add_resources(howdah_project parameters PREFIX /parameters BASE "${CMAKE_CURRENT_SOURCE_DIR}/project" FILES "${CMAKE_CURRENT_SOURCE_DIR}/project/parameters.txt")

# So is the manual. Its README is only for those who browse the folder.
file(GLOB manual CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/resources/help/*.md" "${CMAKE_SOURCE_DIR}/resources/help/*/*.md")
list(FILTER manual EXCLUDE REGEX "/README\\.md$")
qt_add_resources(howdah_manual help PREFIX /help BASE "${CMAKE_SOURCE_DIR}/resources/help" FILES ${manual})

# So are the scripts that run on hosts, each by its file name. The modules of the Python package keep their path.
file(GLOB_RECURSE host_scripts CONFIGURE_DEPENDS *.sh *.py *.pl *.sql)
foreach(script IN LISTS host_scripts)
    cmake_path(GET script FILENAME alias)
    if(script MATCHES "/core/programs/(howdah/.*)")
        set(alias "${CMAKE_MATCH_1}")
    endif()
    set_source_files_properties("${script}" PROPERTIES QT_RESOURCE_ALIAS "${alias}")
endforeach()
qt_add_resources(howdah_tools host_scripts PREFIX /scripts FILES ${host_scripts})

add_library(howdah_core INTERFACE)
target_link_libraries(howdah_core INTERFACE howdah_adopt howdah_import howdah_kit howdah_protection howdah_run howdah_preflight howdah_cluster howdah_workflow howdah_history)
