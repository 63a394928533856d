//! Finds what a type looks like in JSON. It reads the type's source with serde's own parser of attributes, so types need no
//! further derive, and may be private.

use serde_derive_internals::ast::{self, Container, Data, Style};
use serde_derive_internals::attr::TagType;
use serde_derive_internals::{Ctxt, Derive};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use syn::{DeriveInput, GenericArgument, Item, PathArguments, Type, UseTree};

const FOLDERS: [&str; 5] = ["ad-sync", "domain", "libs", "node", "sites"];

#[derive(Clone, PartialEq)]
pub(super) enum Shape {
    /// A type of JSON Schema.
    Scalar(&'static str),
    Unsigned,
    Optional(Box<Shape>),
    List(Box<Shape>),
    Map(Box<Shape>),
    /// The name of a variant.
    Word(String),
    /// An object whose only field is named after a variant.
    Variant(String, Box<Shape>),
    Object(Vec<Field>),
    Choice(Vec<Shape>),
    /// A type of ours, with its file and name.
    Named(String, Box<Shape>),
    /// What the source does not tell, such as the output of a function.
    Unknown(String),
}

#[derive(Clone, PartialEq)]
pub(super) struct Field {
    pub(super) name: String,
    pub(super) shape: Shape,
    /// A request may leave it out, or a node of an earlier release.
    pub(super) has_default: bool,
    /// An answer may leave it out.
    pub(super) is_skipped: bool,
}

impl Field {
    fn required(name: &str, shape: Shape) -> Self {
        Self { name: name.to_owned(), shape, has_default: false, is_skipped: false }
    }
}

impl Shape {
    /// The fields of each object that it can be.
    pub(super) fn objects(&self) -> Vec<Vec<Field>> {
        match self {
            Self::Object(fields) => vec![fields.clone()],
            Self::Variant(name, content) => vec![vec![Field::required(name, *content.clone())]],
            Self::Named(_, inner) => inner.objects(),
            Self::Choice(all) => all.iter().flat_map(Self::objects).collect(),
            Self::Optional(inner) => [inner.objects(), vec![Vec::new()]].concat(),
            _ => panic!("a flattened field or the content of a tagged variant is no object"),
        }
    }

    fn from_objects(objects: Vec<Vec<Field>>) -> Self {
        match <[_; 1]>::try_from(objects) {
            Ok([fields]) => Self::Object(fields),
            Err(objects) => Self::Choice(objects.into_iter().map(Self::Object).collect()),
        }
    }
}

#[derive(Default)]
struct File {
    path: PathBuf,
    /// The path of each imported name.
    imports: BTreeMap<String, Vec<String>>,
    types: BTreeMap<String, DeriveInput>,
}

impl File {
    fn parse(path: PathBuf, text: &str) -> Self {
        let mut file = Self { path, ..Self::default() };
        for item in syn::parse_file(text).unwrap().items {
            match item {
                Item::Struct(item) => drop(file.types.insert(item.ident.to_string(), item.into())),
                Item::Enum(item) => drop(file.types.insert(item.ident.to_string(), item.into())),
                Item::Use(item) => file.import(&[], &item.tree),
                _ => {}
            }
        }
        file
    }

    fn import(&mut self, parent: &[String], tree: &UseTree) {
        let below = |name: &syn::Ident| [parent, &[name.to_string()]].concat();
        match tree {
            UseTree::Path(path) => self.import(&below(&path.ident), &path.tree),
            UseTree::Group(group) => group.items.iter().for_each(|tree| self.import(parent, tree)),
            UseTree::Name(one) => drop(self.imports.insert(one.ident.to_string(), below(&one.ident))),
            UseTree::Rename(one) => drop(self.imports.insert(one.rename.to_string(), below(&one.ident))),
            UseTree::Glob(_) => {}
        }
    }
}

/// The product's files that use serde.
pub(super) struct Sources(Vec<File>);

impl Sources {
    pub(super) fn read(project: &Path) -> Self {
        let mut files = Vec::new();
        let mut pending = FOLDERS.map(|folder| project.join(folder)).to_vec();
        while let Some(path) = pending.pop() {
            if path.is_dir() && !path.ends_with("tests") {
                pending.extend(path.read_dir().unwrap().map(|entry| entry.unwrap().path()));
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                let text = std::fs::read_to_string(&path).unwrap();
                let product = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
                if product.contains("use serde::") {
                    files.push(File::parse(path.strip_prefix(project).unwrap().to_owned(), product));
                }
            }
        }
        Self(files)
    }

    /// Takes a type such as `Vec<Member>`. A name that several modules have needs one of them, as in `nodes::Request`.
    pub(super) fn shape(&self, written: &str) -> Shape {
        self.of_type(&syn::parse_str(written).unwrap(), &File::default())
    }

    fn of_type(&self, written: &Type, file: &File) -> Shape {
        let inner = |written| Box::new(self.of_type(written, file));
        let path = match written {
            Type::Path(written) => &written.path,
            Type::Reference(reference) => return *inner(&reference.elem),
            Type::Slice(slice) => return Shape::List(inner(&slice.elem)),
            Type::Array(array) => return Shape::List(inner(&array.elem)),
            _ => return Shape::Unknown("a tuple".to_owned()),
        };
        let last = path.segments.last().unwrap();
        let argument = match &last.arguments {
            PathArguments::AngleBracketed(arguments) => arguments.args.last(),
            _ => None,
        };
        match (last.ident.to_string().as_str(), argument) {
            ("Option", Some(GenericArgument::Type(value))) => Shape::Optional(inner(value)),
            ("Vec" | "VecDeque" | "BTreeSet", Some(GenericArgument::Type(item))) => Shape::List(inner(item)),
            ("BTreeMap", Some(GenericArgument::Type(value))) => Shape::Map(inner(value)),
            ("Box" | "Arc" | "Cow" | "Zeroizing", Some(GenericArgument::Type(value))) => *inner(value),
            ("String" | "str", _) => Shape::Scalar("string"),
            ("bool", _) => Shape::Scalar("boolean"),
            ("i8" | "i16" | "i32" | "i64", _) => Shape::Scalar("integer"),
            ("u8" | "u16" | "u32" | "u64" | "usize", _) => Shape::Unsigned,
            (generic, Some(GenericArgument::Type(_))) => Shape::Unknown(format!("{generic}<_>")),
            _ => self.of_path(path, file),
        }
    }

    /// Among types of one name, it takes the nearest in the modules that the path names.
    fn of_path(&self, path: &syn::Path, from: &File) -> Shape {
        let mut path: Vec<_> = path.segments.iter().map(|segment| segment.ident.to_string()).collect();
        if let Some(imported) = from.imports.get(path.first().unwrap()) {
            path.splice(..1, imported.clone());
        }
        let name = path.pop().unwrap();
        let rank = |file: &&File| {
            let modules = file.path.with_extension("");
            let named = path.iter().filter(|module| modules.iter().any(|part| part == module.as_str()));
            (
                named.count(),
                file.path.iter().zip(&from.path).take_while(|(left, right)| left == right).count(),
            )
        };
        let mut files: Vec<_> = self.0.iter().filter(|file| file.types.contains_key(&name)).collect();
        let best = files.iter().map(rank).max();
        files.retain(|file| Some(rank(file)) == best);
        match files.as_slice() {
            [] => Shape::Unknown(name),
            [file] => {
                let shape = self.of_definition(file.types.get(&name).unwrap(), file);
                Shape::Named(format!("{} {name}", file.path.display()), Box::new(shape))
            }
            _ => Shape::Unknown(format!("{name}, which several modules have")),
        }
    }

    fn of_definition(&self, input: &DeriveInput, file: &File) -> Shape {
        let derives = input.attrs.iter().filter(|attribute| attribute.path().is_ident("derive"));
        let mut derives = derives.map(|derive| derive.meta.require_list().unwrap().tokens.to_string());
        if !derives.any(|names| names.contains("Serialize") || names.contains("Deserialize")) {
            return Shape::Unknown(input.ident.to_string());
        }
        let errors = Ctxt::new();
        let container = Container::from_ast(&errors, input, Derive::Serialize, &input.ident);
        errors.check().unwrap();
        let Container { attrs, data, .. } = container.unwrap();
        if let Some(other) = attrs.type_into().or(attrs.type_try_from()).or(attrs.type_from()) {
            return self.of_type(other, file);
        }
        match data {
            Data::Struct(style, fields) => {
                let style = if attrs.transparent() { Style::Newtype } else { style };
                self.of_fields(style, &fields, !attrs.default().is_none(), file)
            }
            Data::Enum(mut variants) => {
                variants.retain(|one| !one.attrs.skip_serializing() && !one.attrs.skip_deserializing());
                Shape::Choice(variants.iter().map(|one| self.of_variant(one, attrs.tag(), file)).collect())
            }
        }
    }

    fn of_variant(&self, variant: &ast::Variant<'_>, tagging: &TagType, file: &File) -> Shape {
        let name = variant.attrs.name().serialize_name().to_string();
        let content = self.of_fields(variant.style, &variant.fields, false, file);
        let tag_field = |tag: &str| Field::required(tag, Shape::Word(name.clone()));
        match (if variant.attrs.untagged() { &TagType::None } else { tagging }, variant.style) {
            (TagType::None, _) => content,
            (TagType::External, Style::Unit) => Shape::Word(name),
            (TagType::External, _) => Shape::Variant(name, Box::new(content)),
            (TagType::Internal { tag } | TagType::Adjacent { tag, .. }, Style::Unit) => {
                Shape::Object(vec![tag_field(tag)])
            }
            (TagType::Internal { tag }, _) => {
                Shape::from_objects(combine(&[vec![tag_field(tag)]], &content.objects()))
            }
            (TagType::Adjacent { tag, content: key }, _) => {
                Shape::Object(vec![tag_field(tag), Field::required(key, content)])
            }
        }
    }

    fn of_fields(&self, style: Style, fields: &[ast::Field<'_>], has_default: bool, file: &File) -> Shape {
        match style {
            Style::Newtype => return self.of_field(fields.first().unwrap(), file),
            Style::Tuple | Style::Unit => return Shape::Unknown("a tuple".to_owned()),
            Style::Struct => {}
        }
        let mut objects = vec![Vec::new()];
        for field in fields.iter().filter(|field| !field.attrs.skip_serializing()) {
            let shape = self.of_field(field, file);
            let added = if field.attrs.flatten() {
                shape.objects()
            } else {
                vec![vec![Field {
                    name: field.attrs.name().serialize_name().to_string(),
                    shape,
                    has_default: has_default || !field.attrs.default().is_none(),
                    is_skipped: field.attrs.skip_serializing_if().is_some(),
                }]]
            };
            objects = combine(&objects, &added);
        }
        Shape::from_objects(objects)
    }

    fn of_field(&self, field: &ast::Field<'_>, file: &File) -> Shape {
        match field.attrs.serialize_with() {
            // `document::only` changes nothing in JSON.
            Some(function) if !function.path.segments.iter().any(|segment| segment.ident == "only") => {
                Shape::Unknown("the output of a function".to_owned())
            }
            _ => self.of_type(field.ty, file),
        }
    }
}

/// Each of the first objects with the fields of each of the second.
fn combine(first: &[Vec<Field>], second: &[Vec<Field>]) -> Vec<Vec<Field>> {
    first.iter().flat_map(|left| second.iter().map(|right| [left.as_slice(), right].concat())).collect()
}
