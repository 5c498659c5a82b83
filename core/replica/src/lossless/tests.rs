use super::{decode, encode};
use crate::guarded;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BinaryHeap, HashMap, HashSet};
use std::net::IpAddr;
use std::time::{Duration, SystemTime};

fn is_sent<T: Serialize + DeserializeOwned>(value: &T) -> bool {
    encode(value).is_ok_and(|bytes| decode::<T>(&bytes).is_ok())
}

/// The error of a release with the type `T`.
fn error_of<T: Serialize + DeserializeOwned>(value: &impl Serialize) -> Option<String> {
    decode::<T>(&guarded::encode(value).expect("it can be written")).err()
}

#[derive(Serialize, Deserialize)]
struct Name {
    name: String,
}

#[derive(Serialize, Deserialize)]
struct Mail<T> {
    name: String,
    mail: T,
}

fn mail<T>(mail: T) -> Mail<T> {
    Mail { name: "a".into(), mail }
}

#[derive(Serialize, Deserialize)]
#[serde(tag = "kind")]
enum Tagged<T> {
    Set(T),
}

#[derive(Serialize, Deserialize)]
struct Flat<T> {
    id: u8,
    #[serde(flatten)]
    rest: T,
}

#[test]
fn a_value_that_would_change_is_not_sent() {
    #[derive(Serialize, Deserialize)]
    #[serde(untagged)]
    enum Either {
        Short(Name),
        Long(Mail<u8>),
    }
    #[derive(Serialize, Deserialize)]
    struct Written(#[serde(skip_deserializing)] u8, u8);
    assert!(!is_sent(&Some(None::<u8>)) && !is_sent(&vec![mail(Some(()))]));
    assert!(!is_sent(&Either::Long(mail(1))) && !is_sent(&Written(1, 2)));
    assert!(!is_sent(&Tagged::Set(mail(IpAddr::from([127, 0, 0, 1])))));
}

#[test]
fn ordinary_values_are_sent() {
    let sets: HashMap<String, HashSet<u32>> =
        (0..50).map(|key| (key.to_string(), (0..key).collect())).collect();
    assert!(is_sent(&sets) && is_sent(&(f64::NAN, -0.0_f32, u128::MAX, i64::MIN, '键')));
    assert!(is_sent(&(Some(Some(1)), None::<Option<u8>>, Ok::<(), String>(()))));
    assert!(is_sent(&(SystemTime::now(), Duration::MAX, IpAddr::from([127, 0, 0, 1]))));
    assert!(is_sent(&Tagged::Set(mail(1))) && is_sent(&Flat { id: 1, rest: sets }));
    assert!(is_sent(&BinaryHeap::from([1, 5, 3, 9])) && is_sent(&BTreeMap::from([((1, 2), 3)])));
}

#[test]
fn an_unknown_field_is_not_dropped_wherever_it_is() {
    let by_key = |value| HashMap::from([("key".to_owned(), value)]);
    for error in [
        error_of::<Name>(&mail(true)),
        error_of::<Name>(&mail([0])),
        error_of::<Name>(&mail(Some(0))),
        error_of::<Name>(&mail(false)),
        error_of::<Name>(&mail(0.0)),
        error_of::<Name>(&mail(0_u128)),
        error_of::<Name>(&mail("")),
        error_of::<Name>(&mail([0; 0])),
        error_of::<Name>(&mail(BTreeMap::<u8, u8>::new())),
        error_of::<Name>(&mail(serde_bytes::ByteBuf::new())),
        error_of::<Vec<Name>>(&[mail(None), mail(Some(false))]),
        error_of::<Tagged<Name>>(&Tagged::Set(mail(0))),
        error_of::<Flat<Name>>(&Flat { id: 1, rest: mail("") }),
        error_of::<Vec<Name>>(&[mail(0), mail(1), mail(0)]),
        error_of::<HashMap<String, Name>>(&by_key(mail("x"))),
        error_of::<BTreeMap<u8, Option<Name>>>(&BTreeMap::from([(1, mail(0.5))])),
        error_of::<Result<Name, ()>>(&Ok::<_, ()>(mail(mail(0)))),
        error_of::<Tagged<Name>>(&Tagged::Set(mail(-1))),
        error_of::<Flat<Name>>(&Flat { id: 1, rest: mail("x") }),
    ] {
        assert_eq!(
            error.as_deref(),
            Some("its field `mail` has content, and this program lacks it")
        );
    }
}

#[test]
fn a_field_that_is_none_or_known_is_no_error() {
    #[derive(Serialize, Deserialize)]
    struct Renamed {
        #[serde(alias = "name")]
        title: String,
        #[serde(default)]
        added: u8,
    }
    #[derive(Serialize, Deserialize)]
    struct Unwritten {
        name: String,
        #[serde(skip_serializing)]
        #[expect(dead_code, reason = "it is only decoded")]
        mail: u8,
    }
    #[derive(Serialize, Deserialize)]
    struct Computed {
        #[serde(skip_deserializing)]
        name: String,
        #[serde(skip_deserializing, skip_serializing_if = "Option::is_none")]
        mail: Option<u8>,
    }
    #[derive(Serialize, Deserialize)]
    struct Sparse {
        name: String,
        #[serde(skip_serializing_if = "String::is_empty")]
        mail: String,
    }
    let errors = [
        error_of::<Name>(&mail(None::<u8>)),
        error_of::<Tagged<Name>>(&Tagged::Set(mail(None::<u8>))),
        error_of::<Vec<Renamed>>(&[mail(None::<u8>), mail(None)]),
        error_of::<Sparse>(&mail("")),
        error_of::<Unwritten>(&mail(1)),
        error_of::<Computed>(&mail(1)),
        error_of::<Mail<f64>>(&mail(1_u8)),
        error_of::<HashMap<String, String>>(&mail("x")),
    ];
    assert_eq!(errors, [const { None }; 8]);
}
