//! What a server says about itself.

kvraft_replica::status! {
    before_members {
        /// The number of keys in its store.
        pub keys: u64,
    }
    last {
        // A frame has no room for these: programs that use `Remote` decode exactly the fields above.
        #[serde(skip)]
        pub(crate) bytes: u64,
        #[serde(skip)]
        pub(crate) quota: u64,
        #[serde(skip)]
        pub(crate) problem: Option<String>,
        #[serde(skip)]
        pub(crate) replaced_bytes: u64,
    }
}
