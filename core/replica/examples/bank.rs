//! A replicated bank. `simulate` tests it. `demo` starts three processes, and kills the leader.

use kvraft_replica::{Handle, Member, NodeId, Options, Replica, Rng, Simulation, StateMachine};
use serde::{Deserialize, Serialize};
use std::process::{self, Command, Stdio};
use std::{collections::BTreeMap, env, error::Error, fs, io, net::TcpListener};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Bank {
    balances: BTreeMap<u64, i64>,
}

#[derive(Debug, Serialize, Deserialize)]
struct Transfer {
    from: u64,
    to: u64,
    amount: u32,
}

impl Default for Bank {
    fn default() -> Self {
        Self { balances: (0..4).map(|account| (account, 100)).collect() }
    }
}

impl StateMachine for Bank {
    const NAME: &'static str = "bank";
    type Command = Transfer;
    type Output = Result<(), String>;
    type Query = ();
    type Answer = BTreeMap<u64, i64>;
    type Snapshot = Self;

    fn apply(&mut self, Transfer { from, to, amount }: Transfer) -> Result<(), String> {
        let amount = i64::from(amount);
        let source = self.balances.get_mut(&from).filter(|balance| **balance >= amount);
        *source.ok_or("not enough money")? -= amount;
        *self.balances.entry(to).or_default() += amount;
        Ok(())
    }

    fn query(&self, (): ()) -> BTreeMap<u64, i64> {
        self.balances.clone()
    }

    fn snapshot(&self) -> Self {
        self.clone()
    }

    fn restore(snapshot: Self) -> Self {
        snapshot
    }
}

fn any_transfer(rng: &mut Rng) -> Transfer {
    Transfer { from: rng.below(4), to: rng.below(4), amount: if rng.chance(500) { 10 } else { 70 } }
}

fn simulate() -> Result<(), Box<dyn Error>> {
    let summary = Simulation::<Bank>::new(any_transfer, |_| ())
        .invariant("the money adds up", |bank| bank.balances.values().sum::<i64>() == 400)
        .invariant("no account is overdrawn", |bank| bank.balances.values().all(|it| *it >= 0))
        .run()?;
    println!("{summary}");
    Ok(())
}

#[test]
fn the_bank_survives_faults() -> Result<(), Box<dyn Error>> {
    simulate()
}

/// Runs server `id`, counted from 1, until Ctrl-C, SIGTERM, the end of its input, or a failure.
async fn serve(id: u32, folder: &str, addresses: &[String]) -> Result<(), Box<dyn Error>> {
    let members = (1..).zip(addresses).map(|(id, at)| Member::new(NodeId(id), at, "")).collect();
    let options = Options::new(NodeId(id), members, format!("{folder}/{id}"));
    let replica = Replica::<Bank>::start(options, TcpListener::bind(&addresses[id as usize - 1])?)?;
    let (end, ended) = tokio::sync::oneshot::channel();
    std::thread::spawn(|| end.send(io::read_to_string(io::stdin())));
    let stop = tokio::select! {
        stop = replica.stopped() => stop,
        _ = ended => replica.stop().await,
        () = tokio_graceful::default_signal() => replica.stop().await,
    };
    if let kvraft_replica::Stop::Failed(why) = stop { Err(why.into()) } else { Ok(()) }
}

async fn demo() -> Result<(), Box<dyn Error>> {
    let folder = env::temp_dir().join(format!("kvraft-bank-{}", process::id()));
    let free = [(); 3].map(|()| TcpListener::bind("127.0.0.1:0")?.local_addr());
    let addresses =
        free.into_iter().map(|it| Ok(it?.to_string())).collect::<io::Result<Vec<_>>>()?;
    let mut servers = Vec::new();
    for id in ["1", "2", "3"] {
        let mut server = Command::new(env::current_exe()?);
        servers.push(server.arg(id).arg(&folder).args(&addresses).stdin(Stdio::piped()).spawn()?);
    }
    // The same transfers on a local copy show what the cluster must have in the end.
    let (bank, mut copy) = (Handle::<Bank>::remote(&addresses, None), Bank::default());
    for number in 0..200 {
        let transfer = || any_transfer(&mut Rng::new(number));
        let kill = async {
            if let (100, Some(leader)) = (number, bank.status().await?.leader) {
                println!("Killing the leader during transfer {number} of 200.");
                servers[leader.0 as usize - 1].kill()?;
            }
            Ok::<(), Box<dyn Error>>(())
        };
        let (output, killed) = tokio::join!(bank.execute(transfer()), kill);
        killed?;
        assert_eq!(output?, copy.apply(transfer()));
    }
    let balances = bank.query(()).await?;
    assert_eq!(balances, copy.balances, "each transfer has taken effect once");
    println!("The balances are {balances:?}, and add up to {}.", balances.values().sum::<i64>());
    servers.iter_mut().try_for_each(|server| server.kill().and(server.wait()).map(drop))?;
    Ok(fs::remove_dir_all(folder)?)
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn Error>> {
    match &env::args().skip(1).collect::<Vec<_>>()[..] {
        [mode] if mode == "simulate" => simulate(),
        [mode] if mode == "demo" => demo().await,
        [id, folder, all @ ..] if all.len() >= 3 => serve(id.parse()?, folder, all).await,
        _ => Err("the argument is `simulate` or `demo`".into()),
    }
}
