file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/*.cpp" "${CMAKE_CURRENT_SOURCE_DIR}/*.h")
add_executable(howdahctl ${sources})
target_link_libraries(howdahctl PRIVATE howdah_core howdah_usage CLI11::CLI11 howdah_options)
howdah_install_program(howdahctl howdah)
