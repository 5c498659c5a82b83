//! Programs that use an earlier name of a type still compile, even if they import its variants.

use kvraft_core::session::{EntryStage, Turn};
use kvraft_core::sim::{Deed, MessageAction, Packet, Parcel};
use std::any::TypeId;

#[test]
fn earlier_names_mean_the_same_types() {
    use Deed::Drop as Earlier;
    assert_eq!(Earlier, MessageAction::Drop);
    assert_eq!(TypeId::of::<Parcel>(), TypeId::of::<Packet>());
    assert_eq!(TypeId::of::<Turn>(), TypeId::of::<EntryStage>());
}
