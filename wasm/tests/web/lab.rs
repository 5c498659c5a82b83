//! The lab's key/value tests on our servers, each by its name in Go.
#![expect(non_snake_case, reason = "the names are the lab's")]

use kvraft_sim::course::Test;
use wasm_bindgen_test::wasm_bindgen_test;

fn passes(name: &str) {
    let test = Test::named(name)[0];
    if let Err(failure) = test.simulate(test.setup(1)) {
        panic!("{failure}");
    }
}

macro_rules! lab_tests {
    ($($name:ident)*) => {
        $(#[wasm_bindgen_test] fn $name() { passes(stringify!($name)); })*

        #[wasm_bindgen_test]
        fn no_test_of_the_service_is_missing() {
            let all = Test::named("kv").into_iter().map(|test| format!("Test{}", test.name));
            assert_eq!(all.collect::<Vec<_>>(), [$(stringify!($name)),*]);
        }
    };
}

lab_tests! {
    TestBasic4B
    TestSpeed4B
    TestConcurrent4B
    TestUnreliable4B
    TestUnreliableOneKey4B
    TestOnePartition4B
    TestManyPartitionsOneClient4B
    TestManyPartitionsManyClients4B
    TestPersistOneClient4B
    TestPersistConcurrent4B
    TestPersistConcurrentUnreliable4B
    TestPersistPartition4B
    TestPersistPartitionUnreliable4B
    TestPersistPartitionUnreliableLinearizable4B
    TestSnapshotRPC4C
    TestSnapshotSize4C
    TestSpeed4C
    TestSnapshotRecover4C
    TestSnapshotRecoverManyClients4C
    TestSnapshotUnreliable4C
    TestSnapshotUnreliableRecover4C
    TestSnapshotUnreliableRecoverConcurrentPartition4C
    TestSnapshotUnreliableRecoverConcurrentPartitionLinearizable4C
}
