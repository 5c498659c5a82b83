//! Other executables and other users. Each is this test program again, as a process that runs one test.

use crate::queue::{Cluster, Op, Queue, push, texts};
use std::io::Write;
use std::path::Path;
use std::process::{self, Command};
use std::{env, fs};

/// What the process is to use. Only a process that a test has started has it.
const TASK: &str = "KVRAFT_TEST_TASK";

fn running(program: &Path, test: &str, task: impl AsRef<std::ffi::OsStr>) -> Command {
    let mut command = Command::new(program);
    command.args(["--exact", &format!("processes::{test}"), "--nocapture"]).env(TASK, task);
    command
}

/// All that the process has printed.
async fn output(mut command: Command) -> String {
    let output = tokio::task::spawn_blocking(move || command.output()).await;
    let output = output.expect("it ends").expect("it starts");
    String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into()
}

#[tokio::test]
async fn after_an_exit_without_stop_only_the_same_executable_starts_wherever_it_is() {
    let mut cluster = Cluster::new("executables");
    if let Some(folder) = env::var_os(TASK) {
        cluster.folder = folder.into();
        let handle = cluster.try_start::<Queue>(1, &[1]).map(|server| server.handle());
        match handle {
            Ok(handle) => {
                crate::queue::status_with(&handle, |it| (it.snapshot.0 > 0).then_some(())).await;
                push(&handle, "a").await;
                println!("it has {:?}", texts(&handle).await);
            }
            Err(refusal) => println!("{refusal}"),
        }
        process::exit(0);
    }
    let own = env::current_exe().expect("it has a path");
    let copy = cluster.folder.join(own.file_name().expect("it is a file"));
    let run = async |program| {
        let test = "after_an_exit_without_stop_only_the_same_executable_starts_wherever_it_is";
        output(running(program, test, &cluster.folder)).await
    };
    assert!(run(&own).await.contains(r#"it has ["a"]"#));
    fs::copy(&own, &copy).expect("there is room");
    assert!(run(&copy).await.contains(r#"it has ["a", "a"]"#));
    let changed = fs::File::options().append(true).open(&copy).and_then(|mut it| it.write(&[0]));
    changed.expect("there is room");
    let refusal = run(&copy).await;
    assert!(refusal.contains("Start the earlier program"), "{refusal}");
}

#[tokio::test]
async fn a_server_with_the_usual_options_lets_in_only_its_own_user() {
    use kvraft_replica::Handle;
    use std::os::unix::fs::MetadataExt;
    use std::os::unix::process::CommandExt;

    if let Ok(address) = env::var(TASK) {
        let handle = Handle::<Queue>::remote([address], None);
        // A refused handle tries again for ten seconds.
        return println!("it got {:?}", handle.execute(Op::Pop).await);
    }
    let mut cluster = Cluster::new("users");
    let server = cluster.start(1, &[1]);
    push(&server, "private").await;
    let test = "a_server_with_the_usual_options_lets_in_only_its_own_user";
    // Unlike the path of the program, this one needs no right to enter a folder.
    let client = || running("/proc/self/exe".as_ref(), test, cluster.member(1).raft);
    if fs::metadata(&cluster.folder).expect("it is there").uid() == 0 {
        let mut stranger = client();
        stranger.uid(65534).gid(65534);
        let printed = output(stranger).await;
        assert!(printed.contains("it does not have the same secret"), "{printed}");
    } else {
        eprintln!("Skipped the call of another user: only root can make it.");
    }
    assert_eq!(texts(&server).await, ["private"]);

    // Like a program of 0.2.0, this one does not have the user's secret.
    let mut homeless = client();
    homeless.env("HOME", cluster.folder.join("nowhere"));
    let printed = output(homeless).await;
    assert!(printed.contains(r#"it got Ok(Some("private"))"#), "{printed}");
}

#[tokio::test]
async fn a_handle_without_a_secret_sends_nothing_to_an_open_server_of_another_user() {
    use kvraft_replica::Handle;
    use std::os::unix::fs::MetadataExt;
    use std::os::unix::process::CommandExt;

    if let Ok(address) = env::var(TASK) {
        let (usual, open) =
            (Handle::<Queue>::remote([&address], None), Handle::remote([&address], Some(b"")));
        println!("it got {:?}", usual.execute(Op::Push("private".into())).await);
        push(&open, "public").await;
        return;
    }
    let cluster = Cluster::new("open-server");
    let mut options = cluster.options(1, &[1]);
    options.is_insecure = true;
    let server = cluster.start_with::<Queue>(options).expect("it starts").handle();
    push(&server, "own").await;
    if fs::metadata(&cluster.folder).expect("it is there").uid() != 0 {
        return eprintln!("Skipped: only root can call as another user.");
    }
    let test = "a_handle_without_a_secret_sends_nothing_to_an_open_server_of_another_user";
    let mut stranger = running("/proc/self/exe".as_ref(), test, cluster.member(1).raft);
    stranger.uid(65534).gid(65534);
    let printed = output(stranger).await;
    assert_eq!(texts(&server).await, ["own", "public"], "{printed}");
    assert!(printed.contains("may belong to another user"), "{printed}");
}
