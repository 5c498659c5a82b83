//! `kvraft-lab client backup FILE`. The file gets its name only when it is whole and durable.

use super::exit::{Exit, Failed, count_of_keys};
use super::folder::unusable;
use super::output::say;
use crate::client::calls::Client;
use crate::service::KeyValue;
use http_body_util::BodyExt;
use kvraft_replica::backup::{self, Summary};
use kvraft_replica::disk::new_file::NewFile;
use std::fs::File;
use std::io::Write;
use std::path::Path;
use std::time::Duration;

pub async fn run(client: &mut Client, path: &Path, patience: Duration) -> Result<(), Failed> {
    let failed = |error| unusable(path, &error);
    let new = NewFile::create(path).map_err(failed)?;
    download(client, &new.file, path, patience).await?;
    let Summary { index, count } = backup::check::<KeyValue>(&new.file).map_err(failed)?;
    new.finish().map_err(failed)?;
    say(&format!(
        "Saved {}, as after entry {}, in {}.",
        count_of_keys(count),
        index.0,
        path.display()
    ));
    Ok(())
}

async fn download(
    client: &mut Client,
    mut file: &File,
    path: &Path,
    patience: Duration,
) -> Result<(), Failed> {
    let mut body = client.backup().await?;
    loop {
        let piece = match tokio::time::timeout(patience, body.frame()).await {
            Ok(None) => return Ok(()),
            Ok(Some(Ok(frame))) => frame.into_data().unwrap_or_default(),
            Ok(Some(Err(_))) | Err(_) => {
                let why =
                    "The server has stopped sending the backup; nothing was saved, try again.";
                return Err(Exit::Unavailable.because(why));
            }
        };
        file.write_all(&piece).map_err(|error| unusable(path, &error))?;
    }
}
