"""The programs that Howdah runs on a member to restore, recover, test and upgrade its data. They require Python 3.6 or later."""
