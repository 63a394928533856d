//! Lets a trait with `async` methods be used as `dyn`.
//!
//! The crate `async-trait` does the same, but gives each method `where` clauses on lifetimes. Under those the compiler cannot use its
//! cache, and proves `Send` again for every type that the method reaches. Here all borrowed arguments share one lifetime instead.

use proc_macro::TokenStream;
use quote::ToTokens as _;
use syn::visit_mut::VisitMut;
use syn::{
    Block, FnArg, ImplItem, Item, Lifetime, ParenthesizedGenericArguments, Pat, ReceiverKind, ReturnType,
    Signature, TraitItem, Type, TypeReference, parse_macro_input, parse_quote,
};

/// Makes each `async` method of a trait or its implementation return a boxed future that is `Send`.
#[proc_macro_attribute]
pub fn async_methods(_: TokenStream, item: TokenStream) -> TokenStream {
    let mut item = parse_macro_input!(item as Item);
    match &mut item {
        Item::Trait(definition) => {
            for item in &mut definition.items {
                if let TraitItem::Fn(method) = item {
                    box_future(&mut method.sig, method.default.as_mut());
                }
            }
        }
        Item::Impl(implementation) => {
            for item in &mut implementation.items {
                if let ImplItem::Fn(method) = item {
                    box_future(&mut method.sig, Some(&mut method.block));
                }
            }
        }
        _ => return syn::Error::new_spanned(item, "expected a trait or an impl").into_compile_error().into(),
    }
    item.into_token_stream().into()
}

fn box_future(signature: &mut Signature, body: Option<&mut Block>) {
    if signature.asyncness.take().is_none() {
        return;
    }
    let lifetime: Lifetime = parse_quote!('future);
    let mut arguments = Vec::new();
    for input in &mut signature.inputs {
        match input {
            FnArg::Receiver(receiver) => {
                if let ReceiverKind::Reference(_, borrow, _) = &mut receiver.kind {
                    borrow.get_or_insert_with(|| lifetime.clone());
                }
            }
            FnArg::Typed(argument) => {
                SharedLifetime(&lifetime).visit_type_mut(&mut argument.ty);
                if let Pat::Ident(binding) = &*argument.pat {
                    arguments.push(binding.ident.clone());
                }
            }
        }
    }
    let output: Type = match &signature.output {
        ReturnType::Default => parse_quote!(()),
        ReturnType::Type(_, output) => parse_quote!(#output),
    };
    signature.generics.params.insert(0, parse_quote!(#lifetime));
    signature.output = parse_quote! {
        -> ::std::pin::Pin<::std::boxed::Box<dyn ::std::future::Future<Output = #output> + Send + #lifetime>>
    };
    if let Some(body) = body {
        let statements = &body.stmts;
        body.stmts = parse_quote! {
            ::std::boxed::Box::pin(async move {
                // Gives the block its type, so that the values that it returns are coerced.
                if let Some(output) = None::<#output> {
                    return output;
                }
                // As in an `async fn`, each argument lives until the future ends.
                #(let _ = &#arguments;)*
                #(#statements)*
            })
        };
    }
}

/// Names the outermost elided lifetimes of a type. Those behind a reference outlive it anyway.
struct SharedLifetime<'a>(&'a Lifetime);

impl VisitMut for SharedLifetime<'_> {
    fn visit_type_reference_mut(&mut self, reference: &mut TypeReference) {
        reference.lifetime.get_or_insert_with(|| self.0.clone());
    }

    fn visit_lifetime_mut(&mut self, lifetime: &mut Lifetime) {
        if lifetime.ident == "_" {
            lifetime.clone_from(self.0);
        }
    }

    /// The lifetimes in `Fn(&T)` are the closure's own.
    fn visit_parenthesized_generic_arguments_mut(&mut self, _: &mut ParenthesizedGenericArguments) {}
}
