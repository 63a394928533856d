//! Runs one script in its own process: Rhai without files, network, modules, clock or `eval`, and with every limit
//! that the engine offers. The input comes on standard input, the result goes to standard output.
//!
//! A script defines one function for each phase that it uses: `pre_load(run)`, `post_load(run)`,
//! `pre_executing(run)`. `run` has `user`, `form`, `values` and `time`. The first function may call `show(text)`, the
//! others `set(name, value)`. Each may call `refuse(why)`, which ends the script and refuses the step. `print(value)`
//! and `debug(value)` are for administrators and change nothing.

use passquorum_domain::policy::workflow::{CustomActivity, Identifier};
use passquorum_domain::ports::{Answered, Phase, Printed, ScriptFault, ScriptInput};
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
pub(crate) const VERB: &str = "run-script";

/// Takes a few tens of milliseconds.
const OPERATIONS: u64 = 500_000;
const CALLS: usize = 24;
const NESTING: usize = 32;
const VARIABLES: usize = 200;
const FUNCTIONS: usize = 50;
const TEXT: usize = 20_000;
const ITEMS: usize = 1_000;
/// The limit of the whole process. The engine alone takes a few MiB.
const MEMORY: u64 = 512 * 1024 * 1024;
/// The limit of the input.
const INPUT: u64 = 1024 * 1024;

/// The input of the process.
#[derive(Serialize, Deserialize)]
pub(crate) struct Job<'a> {
    script: Cow<'a, str>,
    /// Missing when the script is only to be parsed.
    told: Option<Cow<'a, ScriptInput>>,
}

impl<'a> Job<'a> {
    pub(super) fn reading(script: &'a str) -> Self {
        Self { script: script.into(), told: None }
    }

    pub(super) fn running(script: &'a str, told: &'a ScriptInput) -> Self {
        Self { script: script.into(), told: Some(Cow::Borrowed(told)) }
    }
}

/// The output of the process: the result, and what the script printed.
pub(super) type SandboxOutput = (Result<Answered, ScriptFault>, Printed);

/// Does the one job of this process.
///
/// # Errors
/// Standard input or output fails.
pub(crate) fn serve() -> io::Result<()> {
    bound_memory();
    let mut input = Vec::new();
    io::stdin().take(INPUT).read_to_end(&mut input)?;
    let job: Job<'_> = serde_json::from_slice(&input)?;
    let said = serde_json::to_vec(&said(&job.script, job.told.as_deref()))?;
    io::stdout().write_all(&said)
}

/// If the host does not let a process limit itself, only the engine's own limits apply.
fn bound_memory() {
    let present = getrlimit(Resource::As);
    let least = present.maximum.map_or(MEMORY, |most| most.min(MEMORY));
    let _ = setrlimit(Resource::As, Rlimit { current: Some(least), maximum: Some(least) });
}

fn said(script: &str, told: Option<&ScriptInput>) -> SandboxOutput {
    let printed = Rc::default();
    let answer = answer(script, told, &printed);
    (answer, printed.take())
}

/// Runs the script and returns its result. If it is only to be parsed, the result is empty.
fn answer(
    script: &str,
    told: Option<&ScriptInput>,
    printed: &Rc<RefCell<Printed>>,
) -> Result<Answered, ScriptFault> {
    let answered = Rc::new(RefCell::new(Answered::default()));
    let mut engine = engine(&answered, told.map(|told| told.phase));
    let_print(&mut engine, printed);
    let ast = engine.compile(script).map_err(|error| {
        let kind = error.err_type();
        let place = error.position();
        fault(place, kind.to_string())
    })?;
    has_a_phase(&ast)?;
    let Some(told) = told else { return Ok(Answered::default()) };
    if !handles(&ast, told.phase) {
        return Ok(Answered::default());
    }
    let run = rhai::serde::to_dynamic(told).map_err(|error| explain(&error))?;
    let ended = engine.call_fn::<Dynamic>(&mut Scope::new(), &ast, told.phase.name(), (run,));
    let answered = answered.take();
    match ended {
        Err(error) if answered.refuse.is_none() => Err(explain(&error)),
        _ => Ok(answered),
    }
}

fn handles(ast: &AST, phase: Phase) -> bool {
    ast.iter_functions().any(|function| function.name == phase.name() && function.params.len() == 1)
}

/// Finds misspelt function names: such a script would never be called.
fn has_a_phase(ast: &AST) -> Result<(), ScriptFault> {
    let phases = [Phase::PreLoad, Phase::PostLoad, Phase::PreExecuting];
    if phases.into_iter().any(|phase| handles(ast, phase)) {
        return Ok(());
    }
    let names = phases.map(|phase| format!("{}(run)", phase.name())).join(", ");
    Err(fault(Position::NONE, format!("it defines none of the functions that passquorum calls: {names}")))
}

/// An engine with only the functions that are registered here.
fn engine(answered: &Rc<RefCell<Answered>>, phase: Option<Phase>) -> Engine {
    let mut engine = Engine::new_raw();
    engine.register_global_module(StandardPackage::new().as_shared_module());
    // A function called by a name from a value could reveal that value in an error message.
    for word in ["eval", "Fn", "import", "export"] {
        engine.disable_symbol(word);
    }
    // The package defines `sleep`; functions that are registered here take precedence.
    engine.register_fn("sleep", |_: i64| misused("a script cannot sleep"));
    engine.register_fn("sleep", |_: f64| misused("a script cannot sleep"));
    engine
        .set_strict_variables(true)
        .set_max_operations(OPERATIONS)
        .set_max_call_levels(CALLS)
        .set_max_expr_depths(NESTING, NESTING)
        .set_max_variables(VARIABLES)
        .set_max_functions(FUNCTIONS)
        .set_max_string_size(TEXT.max(CustomActivity::LONGEST_SCRIPT))
        .set_max_array_size(ITEMS)
        .set_max_map_size(ITEMS);
    let own = Rc::clone(answered);
    engine.register_fn("show", move |text: ImmutableString| -> Result<(), Box<EvalAltResult>> {
        if phase != Some(Phase::PreLoad) {
            return misused("the page is already displayed; call show in pre_load");
        }
        let answered = &mut own.borrow_mut();
        answered.show.push(text.into());
        if length(answered) > Answered::LONGEST { misused("it prints too much") } else { Ok(()) }
    });
    let own = Rc::clone(answered);
    engine.register_fn(
        "set",
        move |name: ImmutableString, value: Dynamic| -> Result<(), Box<EvalAltResult>> {
            if phase == Some(Phase::PreLoad) {
                return misused(
                    "no value can be set before the page is displayed; call set in post_load or later",
                );
            }
            let Ok(name) = name.parse::<Identifier>() else {
                return misused(
                    "the name of a value may contain only lower-case letters, digits and underscores",
                );
            };
            own.borrow_mut().set.insert(name, value.to_string());
            Ok(())
        },
    );
    let own = Rc::clone(answered);
    engine.register_fn("refuse", move |why: ImmutableString| -> Result<(), Box<EvalAltResult>> {
        own.borrow_mut().refuse = Some(why.into());
        Err(Box::new(EvalAltResult::ErrorTerminated(Dynamic::UNIT, Position::NONE)))
    });
    engine
}

/// Records what a script prints, with the line number. The engine's own hook for `print` does not know the line. So
/// `print` is registered for each type that the package covers, and [`Dynamic`] covers the rest.
fn let_print(engine: &mut Engine, printed: &Rc<RefCell<Printed>>) {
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
        let own = Rc::clone(printed);
        engine.register_raw_fn("print", [value], move |context, values| {
            let text: String = values.iter().map(ToString::to_string).collect();
            own.borrow_mut().add(context.call_position().line().unwrap_or(0), &text);
            Ok(())
        });
    }
    let own = Rc::clone(printed);
    engine.on_debug(move |text, _, place| own.borrow_mut().add(place.line().unwrap_or(0), text));
}

fn length(answered: &Answered) -> usize {
    answered.show.iter().map(String::len).sum()
}

/// Misuse of a function of this file. A script cannot create this value itself.
#[derive(Clone)]
struct Misuse(&'static str);

fn misused(why: &'static str) -> Result<(), Box<EvalAltResult>> {
    Err(Box::new(EvalAltResult::ErrorRuntime(Dynamic::from(Misuse(why)), Position::NONE)))
}

fn fault(place: Position, message: impl Into<String>) -> ScriptFault {
    let line = place.line().unwrap_or(0);
    let column = place.position().unwrap_or(0);
    ScriptFault { line, column, message: message.into() }
}

/// Describes an error and its place without any value, so that no data of the user gets into a log.
fn explain(error: &EvalAltResult) -> ScriptFault {
    let message = match error {
        EvalAltResult::ErrorInFunctionCall(_, _, inner, _) => return explain(inner),
        EvalAltResult::ErrorRuntime(value, _) => match value.clone().try_cast::<Misuse>() {
            Some(Misuse(why)) => why,
            None => "it raised an error",
        },
        EvalAltResult::ErrorTooManyOperations(_) => "it runs too long",
        EvalAltResult::ErrorStackOverflow(_) => "its function calls are nested too deeply",
        EvalAltResult::ErrorDataTooLarge(..) => "a text, a list or a map grows too large",
        EvalAltResult::ErrorTooManyVariables(_) => "there are too many variables",
        EvalAltResult::ErrorFunctionNotFound(name, place) => {
            return fault(*place, format!("there is no function {name}"));
        }
        EvalAltResult::ErrorVariableNotFound(name, place) => {
            return fault(*place, format!("there is no variable {name}"));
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
    fault(error.position(), message)
}

#[cfg(test)]
mod tests;
