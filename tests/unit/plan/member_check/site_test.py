"""The role of a site and its fence, with etcd and the other site replaced. The scenario `standby-site` runs them."""

import json
import tempfile
import unittest
from unittest import mock

import site_control
from member_api import Settings
from member_site import Lag, Peer, SiteWatch, conditions

STANDBY = {"standby_cluster": {"host": "10.9.0.14"}}
NOBODY = Peer({}, "", {})


def peer(role, **state):
    config = dict(STANDBY if role == "standby_leader" else {}, howdah_site=state)
    return Peer({"pg4": {"role": role, "replication_state": "streaming"}}, "pg4", config)


class Keys(dict):
    def get(self, key):
        return super().get(key, "")

    def put(self, key, value):
        self[key] = json.dumps(value)

    def replace(self, key, old, new):
        self[key] = new
        return True

    def below(self, directory):
        return {key[len(directory) + 1:]: json.loads(value) for key, value in self.items() if key.startswith(directory)}


class Waits(Exception):
    pass


class Fence(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        other = {"cluster": "west", "hba": ["rule of west"], "standby_cluster": {}, "members": {"pg4": {"address": "a4"}, "pg5": {"address": "a5"}}}
        self.settings = Settings("east", "pg1", "/data", 5432, "", "", [], [], True, True, folder.name, other)
        self.site = site_control.Control(self.settings)
        self.site.etcd, self.site.wake_patroni = Keys(), lambda: None
        self.configure({"ttl": 30})

    def configure(self, config):
        self.site.etcd.put("/service/east/config", config)

    def pre_promote(self, other, sleep=Waits):
        with mock.patch("site_control.ask_peer", return_value=other), mock.patch("time.sleep", side_effect=sleep), mock.patch("site_control.log"):
            try:
                self.site.pre_promote()
            except Waits:
                return "waits"
            except site_control.Stop:
                return "refused"
        return "promoted"

    def test_a_failover_needs_no_other_site(self):
        self.site.release()
        self.assertEqual(self.pre_promote(NOBODY), "promoted")

    def test_a_cold_start_needs_a_standby_leader(self):
        self.assertEqual(self.pre_promote(NOBODY), "waits")
        self.assertEqual(self.pre_promote(peer("standby_leader")._replace(leader="")), "waits")
        self.assertEqual(self.pre_promote(peer("standby_leader")), "promoted")

    def test_a_member_that_has_stayed_up_confirms_one_that_has_rebooted(self):
        keys = self.site.etcd
        keys.put("/howdah/east/site/answer", {"nonce": "from an earlier boot"})
        self.assertEqual(self.pre_promote(NOBODY), "waits")
        self.assertEqual(self.pre_promote(NOBODY, lambda _: keys.update({"/howdah/east/site/answer": keys["/howdah/east/site/challenge"]})), "promoted")

    def test_a_later_promotion_of_the_other_site_fences_this_one(self):
        self.site.release()
        self.configure({"pause": True, "howdah_site": {"generation": 4}})
        self.assertEqual(self.pre_promote(peer("primary", generation=3)), "promoted")
        self.assertEqual(self.pre_promote(peer("primary", generation=5)), "refused")
        config = self.site.config()
        self.assertEqual((config["howdah_site"]["detached"], "host" in config["standby_cluster"], "pause" in config), ("fenced", False, False))
        self.assertEqual(self.pre_promote(NOBODY), "refused")

    def test_a_standby_site_fences_nothing(self):
        self.assertEqual(self.pre_promote(peer("standby_leader", generation=5)), "promoted")

    def test_a_member_that_cannot_write_the_fence_no_longer_confirms_its_site(self):
        self.site.release()
        with mock.patch.object(self.site, "edit", side_effect=ConnectionError), self.assertRaises(ConnectionError):
            self.site.fence_if_superseded({}, peer("primary", generation=5))
        self.assertEqual(self.pre_promote(NOBODY), "waits")

    def test_a_standby_follows_the_leader_until_the_primary_site_diverges(self):
        watch = SiteWatch(self.settings, None)
        watch.site = self.site
        for state, host in (({}, "a5,a4"), ({"alone": True}, None), ({}, None)):
            if host:
                self.configure(STANDBY)
            watch.config = self.site.config()
            watch.maintain(Peer({"pg5": {"role": "primary"}}, "pg5", {"howdah_site": state}))
            self.assertEqual(self.site.config()["standby_cluster"].get("host"), host)


class Report(unittest.TestCase):
    def test_each_condition_hides_those_that_it_causes(self):
        primary = {"role": "primary"}
        self.assertEqual(conditions({}, primary, peer("standby_leader"), False), [])
        self.assertEqual(conditions({}, primary, peer("primary"), False), ["two-writers"])
        self.assertEqual(conditions({}, primary, NOBODY, False), ["disconnected"])
        self.assertEqual(conditions(STANDBY, {"replication_state": "streaming"}, NOBODY, False), ["disconnected"])
        self.assertEqual(conditions({}, {}, NOBODY, True), ["unconfirmed"])
        self.assertEqual(conditions(STANDBY, {}, peer("primary", switch={}), False), ["switching"])

    def test_an_idle_primary_has_no_lag_and_a_stuck_standby_has(self):
        lag, follower = Lag(), {"xlog": {"replayed_location": 100, "replayed_timestamp": "1970-01-01 02:00:05.5+02:00"}}
        seen = [lag.update({"xlog": {"location": written}}, follower, now) for written, now in ((100, 990), (100, 1000), (200, 1010), (200, 1070))]
        self.assertEqual(seen, [0, 0, 0, 70])
        self.assertIsNone(lag.update({}, follower, 1080))


if __name__ == "__main__":
    unittest.main()
