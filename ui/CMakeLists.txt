# One static library a place on the screen; what each may use is the table of ARCHITECTURE.md.

include(HowdahMoc)
set(CMAKE_AUTOMOC ON) # here and in app/howdah alone: core has no Q_OBJECT, and looking for it takes its time

# howdah_ui_library(FOLDER LIBS...): "wizard/hosts" becomes howdah_ui_wizard_hosts.
function(howdah_ui_library folder)
    set(glob GLOB_RECURSE)
    if(folder STREQUAL "wizard") # each of its folders is a library
        set(glob GLOB)
    endif()
    file(${glob} sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp" "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.h")
    string(REPLACE "/" "_" name "${folder}")
    set(target howdah_ui_${name})
    add_library(${target} STATIC ${sources})
    set_target_properties(${target} PROPERTIES AUTOMOC_EXECUTABLE "${HOWDAH_MOC}")
    target_include_directories(${target} PUBLIC "${CMAKE_SOURCE_DIR}")
    target_link_libraries(${target} PUBLIC Qt6::Widgets Qt6::Svg ${ARGN} PRIVATE howdah_options)
endfunction()

howdah_ui_library(theme)
file(GLOB icons CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/resources/icons/*.svg")
qt_add_resources(howdah_ui_theme icons PREFIX /icons BASE "${CMAKE_SOURCE_DIR}/resources/icons" FILES ${icons})
howdah_ui_library(widgets howdah_ui_theme)
target_link_libraries(howdah_ui_widgets PRIVATE howdah_base Howdah::SyntaxHighlighting)
qt_add_resources(howdah_ui_widgets highlighting PREFIX /highlighting/syntax BASE "${CMAKE_SOURCE_DIR}/resources/syntax"
    FILES "${CMAKE_SOURCE_DIR}/resources/syntax/haproxy.xml")
qt_add_lrelease(howdah_ui_widgets TS_FILES "${CMAKE_SOURCE_DIR}/resources/i18n/howdah_de.ts" "${CMAKE_SOURCE_DIR}/resources/i18n/howdah_en.ts"
    QM_FILES_OUTPUT_VARIABLE translations)
qt_add_resources(howdah_ui_widgets i18n PREFIX /i18n BASE "${CMAKE_CURRENT_BINARY_DIR}" FILES ${translations})
howdah_ui_library(document howdah_ui_widgets howdah_core)
foreach(page IN ITEMS hosts disks postgres backups network alerting review)
    howdah_ui_library(wizard/${page} howdah_ui_document)
endforeach()
howdah_ui_library(run howdah_ui_document)
howdah_ui_library(start howdah_ui_document)
howdah_ui_library(monitor howdah_ui_run howdah_ui_wizard_disks howdah_ui_wizard_review)
howdah_ui_library(pages howdah_ui_monitor howdah_ui_wizard_postgres)
howdah_ui_library(wizard howdah_ui_document)
howdah_ui_library(window howdah_ui_wizard howdah_ui_wizard_hosts howdah_ui_wizard_disks howdah_ui_wizard_postgres howdah_ui_wizard_backups
    howdah_ui_wizard_network howdah_ui_wizard_alerting howdah_ui_wizard_review howdah_ui_pages howdah_ui_run howdah_ui_start howdah_ui_monitor
    howdah_manual Qt6::DBus)
file(GLOB pictures CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/resources/pictures/*.png")
qt_add_resources(howdah_ui_window pictures PREFIX / BASE "${CMAKE_SOURCE_DIR}/resources" FILES ${pictures})
