file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/*.cpp" "${CMAKE_CURRENT_SOURCE_DIR}/*.h")
add_executable(howdahctl ${sources})
target_link_libraries(howdahctl PRIVATE howdah_core howdah_manual howdah_usage CLI11::CLI11 howdah_options)
howdah_install_program(howdahctl howdah)

set(schema "${CMAKE_CURRENT_BINARY_DIR}/howdah.schema.json")
add_custom_command(OUTPUT "${schema}" COMMAND howdahctl schema > "${schema}" DEPENDS howdahctl)
add_custom_target(howdahctl_schema ALL DEPENDS "${schema}")
install(FILES "${schema}" DESTINATION "${CMAKE_INSTALL_DATADIR}/howdahctl" COMPONENT howdahctl)
