"""The role of a site and its fence, with etcd and the other site replaced. The scenario `standby-site` runs them."""

import json
import tempfile
import unittest
from unittest import mock

from howdah.member.settings import PeerMember, PeerSettings, Settings
from howdah.patroni import Status, parse_status
from howdah.site import control
from howdah.site.state import Peer, conditions, is_superseded, maintain
from howdah.site.watch import Lag

STANDBY = {"standby_cluster": {"host": "10.9.0.14"}}
NOBODY = Peer({}, "", {})


def peer(role, **state):
    config = dict(STANDBY if role == "standby_leader" else {}, howdah_site=state)
    return Peer({"pg4": Status(role=role, replication_state="streaming")}, "pg4", config)


class Keys(dict):
    def get(self, key):
        return super().get(key, "")

    def put(self, key, value):
        self[key] = value

    def replace(self, key, old, new):
        self[key] = new
        return True

    def below(self, directory):
        return {
            key[len(directory) + 1 :]: json.loads(value) for key, value in self.items() if key.startswith(directory)
        }


class Waits(Exception):
    pass


class Fence(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        other = PeerSettings(
            "west", {"pg4": PeerMember("a4", ""), "pg5": PeerMember("a5", "")}, "", "", ["rule of west"], {}
        )
        self.settings = Settings("east", "pg1", "/data", 5432, "", "", [], [], True, True, folder.name, other)
        self.site = control.Control(self.settings)
        self.site.etcd, self.site.wake_patroni = Keys(), lambda: None
        self.configure({"ttl": 30})

    def configure(self, config):
        self.site.etcd.put("/service/east/config", json.dumps(config))

    def test_the_timing_follows_a_change_of_role(self):
        roles = {"as_primary": {"ttl": 20}, "as_standby": {"ttl": 30}}
        self.configure(dict(STANDBY, ttl=45, howdah_site_deployment=roles))
        self.assertEqual(self.site.edit(lambda config: config.update(pause=True))["ttl"], 45)
        self.assertEqual(self.site.edit(lambda config: config.pop("standby_cluster"))["ttl"], 20)
        self.assertEqual(self.site.edit(lambda config: config.update(STANDBY))["ttl"], 30)

    def pre_promote(self, other, sleep=Waits):
        with mock.patch.object(self.site, "ask_peer", return_value=other), mock.patch("time.sleep", side_effect=sleep):
            try:
                self.site.pre_promote()
            except Waits:
                return "waits"
            except control.Stop:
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
        keys.put("/howdah/east/site/answer", json.dumps({"nonce": "from an earlier boot"}))
        self.assertEqual(self.pre_promote(NOBODY), "waits")
        self.assertEqual(
            self.pre_promote(
                NOBODY, lambda _: keys.update({"/howdah/east/site/answer": keys["/howdah/east/site/challenge"]})
            ),
            "promoted",
        )

    def test_a_later_promotion_of_the_other_site_fences_this_one(self):
        self.site.release()
        self.configure({"pause": True, "howdah_site": {"generation": 4}})
        self.assertEqual(self.pre_promote(peer("primary", generation=3)), "promoted")
        self.assertEqual(self.pre_promote(peer("primary", generation=5)), "refused")
        config = self.site.config()
        self.assertEqual(
            (config["howdah_site"]["detached"], "host" in config["standby_cluster"], "pause" in config),
            ("fenced", False, False),
        )
        self.assertEqual(self.pre_promote(NOBODY), "refused")

    def test_a_standby_site_fences_nothing(self):
        self.assertEqual(self.pre_promote(peer("standby_leader", generation=5)), "promoted")

    def test_a_member_that_cannot_write_the_fence_no_longer_confirms_its_site(self):
        self.site.release()
        with mock.patch.object(self.site, "edit", side_effect=ConnectionError), self.assertRaises(ConnectionError):
            self.site.fence_if_superseded({}, peer("primary", generation=5))
        self.assertEqual(self.pre_promote(NOBODY), "waits")

    def remove_standby_cluster(self, **state):
        config = dict(STANDBY, howdah_site=state, postgresql={"pg_hba": ["rule of west"]})
        maintain(config, NOBODY, self.settings.peer, False)
        del config["standby_cluster"]
        self.configure(config)
        return config

    def test_a_promotion_by_hand_is_undone_while_the_primary_site_responds(self):
        self.site.release()  # as after a switch and a switch back
        for other in (peer("primary", generation=4), peer("primary")._replace(config=dict(STANDBY))):
            config = self.remove_standby_cluster(generation=5)
            self.assertFalse(is_superseded(other.config, Peer({}, "", config)))
            self.assertEqual(self.pre_promote(other), "refused")
            self.assertEqual(self.site.config()["standby_cluster"]["host"], "a4,a5")

    def test_a_promotion_by_hand_without_a_reachable_primary_fences_the_other_site(self):
        for other in (NOBODY, peer("replica", generation=4)._replace(leader="")):
            self.remove_standby_cluster(generation=4)
            self.assertEqual(self.pre_promote(other), "promoted")
            config = self.site.config()
            self.assertTrue(is_superseded(peer("primary", generation=4).config, Peer({}, "", config)))
            self.assertEqual(config["postgresql"]["pg_hba"], [])

    def test_a_switch_by_hand_is_accepted_and_a_fence_is_not_lifted(self):
        self.remove_standby_cluster()
        self.assertEqual(self.pre_promote(peer("standby_leader")), "promoted")
        self.assertNotIn("alone", self.site.config()["howdah_site"])
        self.remove_standby_cluster(detached="fenced")
        self.assertEqual(self.pre_promote(NOBODY), "refused")

    def test_a_withdrawn_promotion_fences_nothing(self):
        self.site.etcd.put("/service/east/leader", '"pg1"')
        for state, other in (
            ({"generation": 9, "alone": True}, NOBODY),
            ({"generation": 9, "withdrawable": True}, peer("primary")),
            ({"generation": 9, "withdrawable": True}, peer("standby_leader")),
        ):
            self.configure({"howdah_site": state})
            with mock.patch.object(self.site, "ask_peer", return_value=other), self.assertRaises(control.Stop):
                self.site.check_withdrawal()
        for _ in range(2):
            with mock.patch.object(self.site, "ask_peer", return_value=NOBODY):
                self.site.check_withdrawal()
            self.site.withdraw()
        self.assertEqual(self.site.config()["howdah_site"], {"detached": "withdrawn", "follows": True})
        self.assertEqual(self.pre_promote(NOBODY), "refused")

    def test_a_standby_follows_the_leader_until_the_primary_site_diverges(self):
        config = dict(STANDBY)
        for state, host in (({}, "a5,a4"), ({"alone": True}, None), ({}, None)):
            maintain(
                config, Peer({"pg5": Status(role="primary")}, "pg5", {"howdah_site": state}), self.settings.peer, False
            )
            self.assertEqual(config["standby_cluster"].get("host"), host)


class Report(unittest.TestCase):
    def test_each_condition_hides_those_that_it_causes(self):
        primary = Status(role="primary")
        self.assertEqual(conditions({}, primary, peer("standby_leader"), False), [])
        self.assertEqual(conditions({}, primary, peer("primary"), False), ["two-writers"])
        self.assertEqual(conditions({}, primary, NOBODY, False), ["disconnected"])
        self.assertEqual(conditions(STANDBY, Status(replication_state="streaming"), NOBODY, False), ["disconnected"])
        self.assertEqual(conditions({}, Status(), NOBODY, True), ["unconfirmed"])
        self.assertEqual(conditions(STANDBY, Status(), peer("primary", switch={}), False), ["switching"])

    def test_postgresql_is_evidence_where_patroni_is_blocked(self):
        receiver, sender = Status(replication_state="streaming"), Status(role="primary", streams_to=["pg4"])
        self.assertEqual(conditions(STANDBY, receiver, NOBODY._replace(servers={"pg4": True}), False), ["api-blocked"])
        self.assertEqual(
            conditions(STANDBY, receiver, NOBODY._replace(servers={"pg4": False}), False), ["disconnected"]
        )
        self.assertEqual(conditions({}, sender, NOBODY._replace(servers={"pg4": False}), False), ["api-blocked"])
        self.assertEqual(conditions({}, sender, NOBODY, False), ["disconnected"])
        self.assertEqual(conditions({}, sender, NOBODY._replace(servers={"pg4": True}), False), ["two-writers"])

    def test_an_idle_primary_has_no_lag_and_a_stuck_standby_has(self):
        lag, follower = Lag(), parse_status(
            {"xlog": {"replayed_location": 100, "replayed_timestamp": "1970-01-01 02:00:05.5+02:00"}}, True
        )
        seen = [
            lag.update(Status(written_lsn=written), follower, now)
            for written, now in ((100, 990), (100, 1000), (200, 1010), (200, 1070))
        ]
        self.assertEqual(seen, [0, 0, 0, 70])
        self.assertIsNone(lag.update(Status(), follower, 1080))
