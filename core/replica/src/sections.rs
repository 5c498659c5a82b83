//! A section of a file: the name of its format (8 bytes), its content, and a checksum of that (4).

use crate::codec::invalid;
use crate::reader::Reader;
use std::io;

/// The bytes after the content.
pub const END: usize = 4;

/// The bytes of a section with this content, part by part.
pub fn encode(
    magic: [u8; 8],
    content: impl IntoIterator<Item = Vec<u8>>,
) -> impl Iterator<Item = Vec<u8>> {
    let (mut content, mut checksum) = (content.into_iter().fuse(), Some(crc32fast::Hasher::new()));
    std::iter::once(magic.to_vec()).chain(std::iter::from_fn(move || match content.next() {
        Some(part) => {
            checksum.as_mut()?.update(&part);
            Some(part)
        }
        None => Some(checksum.take()?.finalize().to_le_bytes().to_vec()),
    }))
}

/// The bytes of a short section.
pub fn to_bytes(magic: [u8; 8], content: Vec<u8>) -> Vec<u8> {
    encode(magic, [content]).collect::<Vec<_>>().concat()
}

/// Takes a section, whose whole content `decode` takes.
pub fn decode<'a, T>(
    reader: &mut Reader<'a>,
    magic: [u8; 8],
    decode: impl FnOnce(&mut Reader<'a>) -> io::Result<T>,
) -> io::Result<T> {
    if reader.take(magic.len())? != magic {
        return Err(invalid("it has another format"));
    }
    reader.checksum.reset();
    let content = decode(reader)?;
    let found = reader.checksum.clone().finalize().to_le_bytes();
    if reader.take(END)? == found { Ok(content) } else { Err(invalid("its checksum is wrong")) }
}
