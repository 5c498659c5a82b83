//! The recipes in `core/cli/recipes`. Their own commands run here for every index, with the variables
//! that each system sets. The systems are stand-ins, and the command is not installed but linked.
//! The tap is a stand-in, too: `tests/tap/class_test.go` runs `class.sh` with the real one.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use yaml_rust2::{Yaml, YamlLoader};

const COMMAND: &str = env!("CARGO_BIN_EXE_kvraft-lab");
const TESTS: &str = env!("CARGO_MANIFEST_DIR");
const SEEDS: &str = "0..11";
const BUG: &str = "--bug send-before-persist";
/// More students than shards, so that the first shard has two.
const STUDENTS: [&str; 9] = ["a b", "c", "d", "e", "f", "g", "h", "i", "张三"];
const RUNS: &str = "7";

/// One run of a recipe.
struct Trial {
    folder: PathBuf,
    options: &'static str,
    /// The shard whose machine is lost, counted from 1; 0 if none.
    lost: i64,
}

impl Trial {
    fn new(name: &str, options: &'static str, lost: i64) -> Self {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("recipes").join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(folder.join("bin")).expect("it can be made");
        symlink(COMMAND, folder.join("bin/kvraft-lab")).expect("it can be linked");
        Self { folder, options, lost }
    }

    /// A program that finds the command and the stand-ins first.
    fn program(&self, name: &str) -> Command {
        let path = format!("{}/bin:{TESTS}/recipes:/usr/bin:/bin", self.folder.display());
        let mut program = Command::new(name);
        program.env_clear().env("PATH", path).current_dir(&self.folder);
        program
    }
}

fn recipe(name: &str) -> PathBuf {
    Path::new(TESTS).join("../core/cli/recipes").join(name)
}

fn yaml(name: &str) -> Yaml {
    let text = fs::read_to_string(recipe(name)).expect("the recipe is there");
    YamlLoader::load_from_str(&text).expect("it is YAML").remove(0)
}

fn text(value: &Yaml) -> &str {
    value.as_str().expect("a text")
}

fn list(value: &Yaml) -> &[Yaml] {
    value.as_vec().expect("a list")
}

fn slurm(trial: &Trial) -> Output {
    slurm_with(trial, SEEDS, &[])
}

fn slurm_with(trial: &Trial, seeds: &str, variables: &[(&str, &str)]) -> Output {
    let mut shell = trial.program("sh");
    shell.arg(recipe("slurm.sh")).arg(seeds).args(trial.options.split_whitespace());
    shell.env("LOST", trial.lost.to_string()).envs(variables.iter().copied());
    shell.output().expect("there is a shell")
}

fn kubernetes(trial: &Trial) -> Output {
    let job = &yaml("kubernetes.yaml")["spec"];
    assert_eq!(text(&job["completionMode"]), "Indexed");
    let container = &job["template"]["spec"]["containers"][0];
    let words: Vec<&str> = list(&container["command"]).iter().map(text).collect();
    let logs = trial.folder.join("logs");
    fs::create_dir(&logs).expect("it can be made");
    let count = job["completions"].as_i64().expect("a number");
    for index in (0..count).filter(|index| index + 1 != trial.lost) {
        let mut pod = trial.program(words[0]);
        for variable in list(&container["env"]) {
            match text(&variable["name"]) {
                name @ "SEEDS" => pod.env(name, SEEDS),
                name @ "OPTIONS" => pod.env(name, trial.options),
                name => pod.env(name, text(&variable["value"])),
            };
        }
        pod.args(&words[1..]).env("JOB_COMPLETION_INDEX", index.to_string());
        let output = pod.output().expect("there is a shell");
        assert!(output.status.success(), "the pod would be started again: {output:?}");
        // Kubernetes may run an index twice.
        for name in ["aaaaa", "bbbbb"] {
            let log = [&output.stdout[..], &output.stderr].concat();
            fs::write(logs.join(format!("job-{index}-{name}")), log).expect("it can be written");
        }
    }
    let mut shell = trial.program("sh");
    shell.env("LOGS", logs).env("STATE", if trial.lost == 0 { "Complete" } else { "Failed" });
    shell.arg(recipe("kubernetes.sh")).output().expect("there is a shell")
}

fn github(trial: &Trial) -> Output {
    let jobs = &yaml("github.yml")["jobs"];
    let built = &jobs["build"]["steps"][2]["with"];
    let mut artifacts =
        vec![(text(&built["name"]).to_owned(), trial.folder.join(text(&built["path"])))];
    let strategy = &jobs["explore"]["strategy"];
    assert_eq!(strategy["fail-fast"].as_bool(), Some(false));
    for shard in list(&strategy["matrix"]["shard"]).iter().filter_map(Yaml::as_i64) {
        if shard != trial.lost {
            github_job(trial, &jobs["explore"], shard, &mut artifacts);
        }
    }
    assert!(text(&jobs["merge"]["needs"]) == "explore" && runs_after_failure(&jobs["merge"]));
    github_job(trial, &jobs["merge"], 0, &mut artifacts)
}

fn runs_after_failure(step: &Yaml) -> bool {
    step["if"].as_str() == Some("${{ !cancelled() }}")
}

/// Runs the steps of a job in an empty folder. Returns the output of its last script.
fn github_job(
    trial: &Trial,
    job: &Yaml,
    shard: i64,
    artifacts: &mut Vec<(String, PathBuf)>,
) -> Output {
    let folder = trial.folder.join(format!("runner-{shard}"));
    fs::create_dir(&folder).expect("it can be made");
    let total = job["strategy"]["matrix"]["shard"].as_vec().map_or(1, Vec::len);
    let filled = |value: &Yaml| {
        text(value)
            .replace("${{ inputs.seeds }}", SEEDS)
            .replace("${{ inputs.options }}", trial.options)
            .replace("${{ inputs.lab }}", "src/raft")
            .replace("${{ inputs.runs }}", RUNS)
            .replace("${{ matrix.shard }}", &shard.to_string())
            .replace("${{ strategy.job-total }}", &total.to_string())
    };
    let mut last: Option<Output> = None;
    for step in list(&job["steps"]) {
        if last.as_ref().is_some_and(|last| !last.status.success()) && !runs_after_failure(step) {
            continue;
        }
        let with = &step["with"];
        match step["uses"].as_str().and_then(|action| action.split('@').next()) {
            Some("actions/checkout") => put_class_into(&folder),
            Some("actions/setup-go") => {}
            Some("actions/upload-artifact") => {
                let name = filled(&with["name"]);
                artifacts.retain(|(other, _)| *other != name);
                artifacts.push((name, folder.join(filled(&with["path"]))));
            }
            Some("actions/download-artifact") => {
                let all = with["merge-multiple"].as_bool() == Some(true);
                let target = folder.join(with["path"].as_str().unwrap_or_default());
                fs::create_dir_all(&target).expect("it can be made");
                let chosen = artifacts.iter().filter(|one| all || one.0 == text(&with["name"]));
                for file in chosen.flat_map(|(_, path)| contents_of_artifact(path)) {
                    symlink(&file, target.join(file.file_name().expect("a file")))
                        .expect("it is new");
                }
            }
            Some(other) => panic!("{other} has no stand-in"),
            None => {
                let variables = step["env"].as_hash().into_iter().flatten();
                let mut shell = trial.program("bash");
                shell.envs(variables.map(|(name, value)| (text(name), filled(value))));
                shell.current_dir(&folder).args(["-ec", text(&step["run"])]);
                last = Some(shell.output().expect("there is a shell"));
            }
        }
    }
    last.expect("the job has a script")
}

/// An artifact made of a folder has what is in the folder.
fn contents_of_artifact(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(entries) => entries.map(|entry| entry.expect("it can be read").path()).collect(),
        Err(_) => vec![path.to_owned()],
    }
}

/// The exit code and the printed results, without the real time.
fn results(output: &Output) -> (Option<i32>, String) {
    let printed = String::from_utf8_lossy(&output.stdout);
    let (counts, rest) = printed.rsplit_once(" events in ").unwrap_or_else(|| panic!("{output:?}"));
    let (_, digest) = rest.split_once("seeds/s").expect("the digest follows");
    (output.status.code(), format!("{counts}{digest}"))
}

fn lab(line: &str) -> Output {
    Command::new(COMMAND).args(line.split_whitespace()).output().expect("it was built")
}

fn gives_the_results_of_one_machine(name: &str, system: fn(&Trial) -> Output) {
    for (options, code) in [("", 0), (BUG, 1)] {
        let whole = results(&lab(&format!("explore --seeds {SEEDS} {options}")));
        assert_eq!(whole.0, Some(code), "{whole:?}");
        assert_eq!(results(&system(&Trial::new(name, options, 0))), whole);
    }
    let (code, printed) = results(&system(&Trial::new(name, "", 8)));
    assert_eq!(code, Some(1));
    assert!(printed.starts_with("the seeds v5:9..11 were not run\n9 seeds"), "{printed}");
}

#[test]
fn a_github_matrix() {
    gives_the_results_of_one_machine("github", github);
}

#[test]
fn the_github_recipe_compiles_what_it_has_checked_out() {
    let steps = &yaml("github.yml")["jobs"]["build"]["steps"];
    assert_eq!(text(&steps[0]["with"]["repository"]), "${{ inputs.source || github.repository }}");
    assert_eq!(text(&steps[1]["run"]), "cargo install --locked --path core/cli --root .");
}

#[test]
fn a_pod_without_the_command_compiles_it_only_from_the_repository_that_it_is_given() {
    let trial = Trial::new("pod", "", 0);
    fs::remove_file(trial.folder.join("bin/kvraft-lab")).expect("it is there");
    // A fake cargo that prints its arguments.
    symlink("/bin/echo", trial.folder.join("bin/cargo")).expect("it can be linked");
    let job = yaml("kubernetes.yaml");
    let container = &job["spec"]["template"]["spec"]["containers"][0];
    let words: Vec<&str> = list(&container["command"]).iter().map(text).collect();
    let pod = |repository: &str| {
        let mut pod = trial.program(words[0]);
        pod.args(&words[1..]).env("REPOSITORY", repository).output().expect("there is a shell")
    };
    let without = pod("");
    assert!(!without.status.success() && without.stdout.is_empty(), "{without:?}");
    assert!(String::from_utf8_lossy(&without.stderr).contains("REPOSITORY: is empty"));
    let with = pod("https://example.edu/lab");
    assert_eq!(with.stdout, b"install --locked --git https://example.edu/lab kvraft-lab\n");
}

#[test]
fn a_slurm_array() {
    gives_the_results_of_one_machine("slurm", slurm);
}

#[test]
#[cfg(target_os = "linux")]
fn a_cancelled_slurm_task_keeps_its_results() {
    // `--for` only ends the task if the recipe fails to.
    let trial = Trial::new("slurm-cancelled", "--for 2m", 0);
    let variables = [("SBATCH_ARRAY_INX", "1-1"), ("CANCELLED", "1")];
    let (code, printed) = results(&slurm_with(&trial, "0..1000000000", &variables));
    assert_eq!(code, Some(1));
    let (missing, kept) = printed.split_once("..1000000000 were not run\n").expect(&printed);
    let end = missing.strip_prefix("the seeds v5:").expect(&printed);
    // The task may have been cancelled before its first seed.
    assert!(end == "0" || kept == results(&lab(&format!("explore --seeds 0..{end}"))).1, "{kept}");
}

#[test]
fn slurm_without_results_ends_with_the_reason() {
    for (options, array, reason) in [
        ("--bug none", "1-8", "unknown bug \"none\""),
        ("", "1-1001", "Invalid job array specification"),
    ] {
        let trial = Trial::new("slurm-without-results", options, 0);
        let output = slurm_with(&trial, SEEDS, &[("SBATCH_ARRAY_INX", array)]);
        let said = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(65), "{said}");
        assert!(said.contains(reason) && said.ends_with("No shard has results.\n"), "{said}");
    }
}

#[test]
fn slurm_gets_no_job_without_the_command() {
    let trial = Trial::new("slurm-without-command", "", 0);
    fs::remove_file(trial.folder.join("bin/kvraft-lab")).expect("it is there");
    let output = slurm(&trial);
    let said = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(127), "{said}");
    assert!(said.contains("kvraft-lab") && !said.contains("Submitted"), "{said}");
}

#[test]
fn a_kubernetes_job() {
    gives_the_results_of_one_machine("kubernetes", kubernetes);
}

#[test]
fn a_finding_with_a_bug_is_repeated_by_the_printed_command() {
    let (_, printed) = results(&lab(&format!("explore --seeds {SEEDS} {BUG}")));
    let lines: Vec<&str> = printed.lines().collect();
    let again = lab(lines[1].trim_start_matches("  kvraft-lab"));
    assert_eq!(again.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&again.stdout).contains(lines[0]));
    for line in ["explore --seeds 0..1 --bug none", &format!("replay figure-8 {BUG}")] {
        assert_eq!(lab(line).status.code(), Some(64), "{line}");
    }
}

fn put_class_into(folder: &Path) {
    symlink(recipe("class.sh"), folder.join("class.sh")).expect("it can be linked");
    for student in STUDENTS {
        let lab = folder.join("submissions").join(student).join("src/raft");
        fs::create_dir_all(lab).expect("it can be made");
    }
}

fn table_of_class(trial: &Trial) -> Output {
    trial.program("sh").args(["class.sh", "results"]).output().expect("there is a shell")
}

fn class_on_github(trial: &Trial) -> Output {
    let (jobs, mut artifacts) = (&yaml("class-github.yml")["jobs"], Vec::new());
    let strategy = &jobs["hunt"]["strategy"];
    assert_eq!(strategy["fail-fast"].as_bool(), Some(false));
    for shard in list(&strategy["matrix"]["shard"]).iter().filter_map(Yaml::as_i64) {
        if shard != trial.lost {
            github_job(trial, &jobs["hunt"], shard, &mut artifacts);
        }
    }
    assert!(text(&jobs["table"]["needs"]) == "hunt" && runs_after_failure(&jobs["table"]));
    github_job(trial, &jobs["table"], 0, &mut artifacts)
}

fn class_on_slurm(trial: &Trial) -> Output {
    put_class_into(&trial.folder);
    let mut sbatch = trial.program("sbatch");
    sbatch.arg("--wait").arg(recipe("class-slurm.sh")).env("LOST", trial.lost.to_string());
    sbatch.args(["results", "src/raft", "-seeds", RUNS]).output().expect("it has a stand-in");
    table_of_class(trial)
}

fn class_on_kubernetes(trial: &Trial) -> Output {
    put_class_into(&trial.folder);
    let job = &yaml("class-kubernetes.yaml")["spec"];
    assert_eq!(text(&job["completionMode"]), "Indexed");
    let container = &job["template"]["spec"]["containers"][0];
    assert_eq!(container["workingDir"], container["volumeMounts"][0]["mountPath"]);
    let words: Vec<&str> = list(&container["command"]).iter().map(text).collect();
    let count = job["completions"].as_i64().expect("a number");
    for index in (0..count).filter(|index| index + 1 != trial.lost) {
        let mut pod = trial.program(words[0]);
        for variable in list(&container["env"]) {
            pod.env(text(&variable["name"]), variable["value"].as_str().unwrap_or_default());
        }
        pod.args(&words[1..]).env("RUNS", RUNS).env("JOB_COMPLETION_INDEX", index.to_string());
        let output = pod.output().expect("there is a shell");
        assert!(output.status.success(), "the pod would be started again: {output:?}");
    }
    table_of_class(trial)
}

fn judges_every_student_or_says_who_is_missing(name: &str, system: fn(&Trial) -> Output) {
    for (lost, missing) in [(0, &[][..]), (1, &["a b", "张三"])] {
        let rows = STUDENTS.map(|student| {
            let (verdict, runs) =
                if missing.contains(&student) { ("missing", "0") } else { ("clean", RUNS) };
            format!("{verdict}\t{runs}\t{student}\t\n")
        });
        let table = format!("verdict\truns\tsubmission\tdetails\n{}", rows.concat());
        let output = system(&Trial::new(name, "", lost));
        assert_eq!(String::from_utf8_lossy(&output.stdout), table, "{output:?}");
        assert_eq!(output.status.code(), Some(i32::from(lost != 0)));
    }
}

#[test]
fn a_class_in_a_github_matrix() {
    judges_every_student_or_says_who_is_missing("class-github", class_on_github);
}

#[test]
fn a_class_in_a_slurm_array() {
    judges_every_student_or_says_who_is_missing("class-slurm", class_on_slurm);
}

#[test]
fn a_class_in_a_kubernetes_job() {
    judges_every_student_or_says_who_is_missing("class-kubernetes", class_on_kubernetes);
}
