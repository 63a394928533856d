//! Runs one script in its own process: Rhai without files, network, modules, clock or `eval`, and with every limit
//! that the engine offers. The input comes on standard input, the result goes to standard output.
//!
//! A script defines one function for each phase that it uses: `pre_load(run)`, `post_load(run)`,
//! `pre_executing(run)`. `run` has `user`, `form`, `values` and `time`. The first function may call `show(text)`, the
//! others `set(name, value)`. Each may call `refuse(why)`, which ends the script and refuses the step. `print(value)`
//! and `debug(value)` are for administrators and change nothing.

use passquorum_domain::policy::workflow::{CustomActivity, Identifier};
use passquorum_domain::ports::{ScriptError, ScriptInput, ScriptLog, ScriptOutput, ScriptPhase};
use rhai::packages::{Package as _, StandardPackage};
use rhai::{AST, Array, Dynamic, Engine, EvalAltResult, FLOAT, ImmutableString, Map, Position, Scope};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use serde::{Deserialize, Serialize};
use std::any::TypeId;
use std::borrow::Cow;
use std::cell::RefCell;
use std::io::{self, Read as _, Write as _};
use std::rc::Rc;

/// The command of this program that runs a script.
pub(crate) const SCRIPT_SUBCOMMAND: &str = "run-script";

/// Takes a few tens of milliseconds.
const MAX_OPERATIONS: u64 = 500_000;
const MAX_CALL_DEPTH: usize = 24;
const MAX_EXPR_DEPTH: usize = 32;
const MAX_VARIABLES: usize = 200;
const MAX_FUNCTIONS: usize = 50;
const MAX_STRING_LEN: usize = 20_000;
const MAX_COLLECTION_LEN: usize = 1_000;
/// The limit of the whole process. The engine alone takes a few MiB.
const MAX_MEMORY_BYTES: u64 = 512 * 1024 * 1024;
/// The limit of the input.
const MAX_INPUT_BYTES: u64 = 1024 * 1024;

/// The input of the process.
#[derive(Serialize, Deserialize)]
pub(crate) struct SandboxInput<'a> {
    script: Cow<'a, str>,
    /// Missing when the script is only to be parsed.
    #[serde(rename = "told")]
    input: Option<Cow<'a, ScriptInput>>,
}

impl<'a> SandboxInput<'a> {
    pub(super) fn parse_only(script: &'a str) -> Self {
        Self { script: script.into(), input: None }
    }

    pub(super) fn with_input(script: &'a str, input: &'a ScriptInput) -> Self {
        Self { script: script.into(), input: Some(Cow::Borrowed(input)) }
    }
}

/// The output of the process: the result, and what the script printed.
pub(super) type SandboxOutput = (Result<ScriptOutput, ScriptError>, ScriptLog);

/// Does the one job of this process.
///
/// # Errors
/// Standard input or output fails.
pub(crate) fn serve() -> io::Result<()> {
    limit_memory();
    let mut input = Vec::new();
    io::stdin().take(MAX_INPUT_BYTES).read_to_end(&mut input)?;
    let job: SandboxInput<'_> = serde_json::from_slice(&input)?;
    let output = serde_json::to_vec(&run_script(&job.script, job.input.as_deref()))?;
    io::stdout().write_all(&output)
}

/// If the host does not let a process limit itself, only the engine's own limits apply.
fn limit_memory() {
    let current = getrlimit(Resource::As);
    let limit = current.maximum.map_or(MAX_MEMORY_BYTES, |max| max.min(MAX_MEMORY_BYTES));
    let _ = setrlimit(Resource::As, Rlimit { current: Some(limit), maximum: Some(limit) });
}

fn run_script(script: &str, input: Option<&ScriptInput>) -> SandboxOutput {
    let log = Rc::default();
    let result = evaluate(script, input, &log);
    (result, log.take())
}

/// Runs the script and returns its result. If it is only to be parsed, the result is empty.
fn evaluate(
    script: &str,
    input: Option<&ScriptInput>,
    log: &Rc<RefCell<ScriptLog>>,
) -> Result<ScriptOutput, ScriptError> {
    let output = Rc::new(RefCell::new(ScriptOutput::default()));
    let mut engine = build_engine(&output, input.map(|input| input.phase));
    register_print(&mut engine, log);
    let ast = engine.compile(script).map_err(|error| {
        let kind = error.err_type();
        let position = error.position();
        script_error(position, kind.to_string())
    })?;
    check_defines_phase(&ast)?;
    let Some(input) = input else { return Ok(ScriptOutput::default()) };
    if !defines_phase(&ast, input.phase) {
        return Ok(ScriptOutput::default());
    }
    let run = rhai::serde::to_dynamic(input).map_err(|error| to_script_error(&error))?;
    let result = engine.call_fn::<Dynamic>(&mut Scope::new(), &ast, input.phase.name(), (run,));
    let output = output.take();
    match result {
        Err(error) if output.refuse.is_none() => Err(to_script_error(&error)),
        _ => Ok(output),
    }
}

fn defines_phase(ast: &AST, phase: ScriptPhase) -> bool {
    ast.iter_functions().any(|function| function.name == phase.name() && function.params.len() == 1)
}

/// Finds misspelt function names: such a script would never be called.
fn check_defines_phase(ast: &AST) -> Result<(), ScriptError> {
    let phases = [ScriptPhase::PreLoad, ScriptPhase::PostLoad, ScriptPhase::PreExecuting];
    if phases.into_iter().any(|phase| defines_phase(ast, phase)) {
        return Ok(());
    }
    let names = phases.map(|phase| format!("{}(run)", phase.name())).join(", ");
    Err(script_error(
        Position::NONE,
        format!("it defines none of the functions that passquorum calls: {names}"),
    ))
}

/// An engine with only the functions that are registered here.
fn build_engine(output: &Rc<RefCell<ScriptOutput>>, phase: Option<ScriptPhase>) -> Engine {
    let mut engine = Engine::new_raw();
    engine.register_global_module(StandardPackage::new().as_shared_module());
    // A function called by a name from a value could reveal that value in an error message.
    for word in ["eval", "Fn", "import", "export"] {
        engine.disable_symbol(word);
    }
    // The package defines `sleep`; functions that are registered here take precedence.
    engine.register_fn("sleep", |_: i64| usage_error("a script cannot sleep"));
    engine.register_fn("sleep", |_: f64| usage_error("a script cannot sleep"));
    engine
        .set_strict_variables(true)
        .set_max_operations(MAX_OPERATIONS)
        .set_max_call_levels(MAX_CALL_DEPTH)
        .set_max_expr_depths(MAX_EXPR_DEPTH, MAX_EXPR_DEPTH)
        .set_max_variables(MAX_VARIABLES)
        .set_max_functions(MAX_FUNCTIONS)
        .set_max_string_size(MAX_STRING_LEN.max(CustomActivity::MAX_SCRIPT_LEN))
        .set_max_array_size(MAX_COLLECTION_LEN)
        .set_max_map_size(MAX_COLLECTION_LEN);
    let shared = Rc::clone(output);
    engine.register_fn("show", move |text: ImmutableString| -> Result<(), Box<EvalAltResult>> {
        if phase != Some(ScriptPhase::PreLoad) {
            return usage_error("the page is already displayed; call show in pre_load");
        }
        let output = &mut shared.borrow_mut();
        output.show.push(text.into());
        if text_len(output) > ScriptOutput::MAX_TEXT_BYTES {
            usage_error("it prints too much")
        } else {
            Ok(())
        }
    });
    let shared = Rc::clone(output);
    engine.register_fn(
        "set",
        move |name: ImmutableString, value: Dynamic| -> Result<(), Box<EvalAltResult>> {
            if phase == Some(ScriptPhase::PreLoad) {
                return usage_error(
                    "no value can be set before the page is displayed; call set in post_load or later",
                );
            }
            let Ok(name) = name.parse::<Identifier>() else {
                return usage_error(
                    "the name of a value may contain only lower-case letters, digits and underscores",
                );
            };
            shared.borrow_mut().set.insert(name, value.to_string());
            Ok(())
        },
    );
    let shared = Rc::clone(output);
    engine.register_fn("refuse", move |reason: ImmutableString| -> Result<(), Box<EvalAltResult>> {
        shared.borrow_mut().refuse = Some(reason.into());
        Err(Box::new(EvalAltResult::ErrorTerminated(Dynamic::UNIT, Position::NONE)))
    });
    engine
}

/// Records what a script prints, with the line number. The engine's own hook for `print` does not know the line. So
/// `print` is registered for each type that the package covers, and [`Dynamic`] covers the rest.
fn register_print(engine: &mut Engine, log: &Rc<RefCell<ScriptLog>>) {
    for value in [
        TypeId::of::<ImmutableString>(),
        TypeId::of::<char>(),
        TypeId::of::<bool>(),
        TypeId::of::<()>(),
        TypeId::of::<FLOAT>(),
        TypeId::of::<Array>(),
        TypeId::of::<Map>(),
        TypeId::of::<Dynamic>(),
    ] {
        let shared = Rc::clone(log);
        engine.register_raw_fn("print", [value], move |context, values| {
            let text: String = values.iter().map(ToString::to_string).collect();
            shared.borrow_mut().add(context.call_position().line().unwrap_or(0), &text);
            Ok(())
        });
    }
    let shared = Rc::clone(log);
    engine.on_debug(move |text, _, position| shared.borrow_mut().add(position.line().unwrap_or(0), text));
}

fn text_len(output: &ScriptOutput) -> usize {
    output.show.iter().map(String::len).sum()
}

/// Misuse of a function of this file. A script cannot create this value itself.
#[derive(Clone)]
struct ScriptUsageError(&'static str);

fn usage_error(reason: &'static str) -> Result<(), Box<EvalAltResult>> {
    Err(Box::new(EvalAltResult::ErrorRuntime(Dynamic::from(ScriptUsageError(reason)), Position::NONE)))
}

fn script_error(position: Position, message: impl Into<String>) -> ScriptError {
    let line = position.line().unwrap_or(0);
    let column = position.position().unwrap_or(0);
    ScriptError { line, column, message: message.into() }
}

/// Describes an error and its place without any value, so that no data of the user gets into a log.
fn to_script_error(error: &EvalAltResult) -> ScriptError {
    let message = match error {
        EvalAltResult::ErrorInFunctionCall(_, _, inner, _) => return to_script_error(inner),
        EvalAltResult::ErrorRuntime(value, _) => match value.clone().try_cast::<ScriptUsageError>() {
            Some(ScriptUsageError(reason)) => reason,
            None => "it raised an error",
        },
        EvalAltResult::ErrorTooManyOperations(_) => "it runs too long",
        EvalAltResult::ErrorStackOverflow(_) => "its function calls are nested too deeply",
        EvalAltResult::ErrorDataTooLarge(..) => "a text, a list or a map grows too large",
        EvalAltResult::ErrorTooManyVariables(_) => "there are too many variables",
        EvalAltResult::ErrorFunctionNotFound(name, position) => {
            return script_error(*position, format!("there is no function {name}"));
        }
        EvalAltResult::ErrorVariableNotFound(name, position) => {
            return script_error(*position, format!("there is no variable {name}"));
        }
        EvalAltResult::ErrorMismatchDataType(..) | EvalAltResult::ErrorMismatchOutputType(..) => {
            "a value has the wrong type"
        }
        EvalAltResult::ErrorArithmetic(..) => "a calculation has no result",
        EvalAltResult::ErrorArrayBounds(..) | EvalAltResult::ErrorStringBounds(..) => {
            "a position is outside a list or a text"
        }
        _ => "it raised an error",
    };
    script_error(error.position(), message)
}

#[cfg(test)]
mod tests;
