//! Reads the Markdown that the manual uses into blocks. It makes no HTML: the template escapes every text.

pub(in crate::admin) enum Block {
    Heading { is_major: bool, id: String, text: String },
    Paragraph(Vec<Piece>),
    List { is_numbered: bool, items: Vec<Vec<Piece>> },
    Code(String),
    Table { head: Vec<Vec<Piece>>, rows: Vec<Vec<Vec<Piece>>> },
}

pub(in crate::admin) enum Piece {
    Text(String),
    Code(String),
    Strong(String),
    Emphasis(String),
    /// Its text and its URL.
    Link(String, String),
}

/// Turns the target of a link into a URL. A link without one becomes text.
type Address<'a> = &'a dyn Fn(&str) -> Option<String>;

/// The text of a list item, and whether it has a number.
fn item(line: &str) -> Option<(&str, bool)> {
    let numbered = line.split_once(". ").filter(|(number, _)| number.parse::<u8>().is_ok());
    line.strip_prefix("- ").map(|text| (text, false)).or(numbered.map(|(_, text)| (text, true)))
}

fn is_fence(line: &str) -> bool {
    line.trim_start().starts_with("```")
}

/// Whether a line continues the paragraph or item before it.
fn continues(line: &&str) -> bool {
    !line.trim().is_empty() && !line.starts_with(['#', '|']) && !is_fence(line) && item(line).is_none()
}

/// The blocks after the title.
pub(in crate::admin) fn blocks(text: &str, address: Address<'_>) -> Vec<Block> {
    let (mut blocks, mut lines) = (Vec::new(), text.lines().skip(1).peekable());
    while let Some(line) = lines.next() {
        if is_fence(line) {
            let code: Vec<_> = lines.by_ref().take_while(|line| !is_fence(line)).collect();
            blocks.push(Block::Code(code.join("\n")));
        } else if line.starts_with('#') {
            let text = line.trim_start_matches(['#', ' ']).replace('`', "");
            let id =
                text.to_lowercase().replace(' ', "-").replace(|c: char| !c.is_alphanumeric() && c != '-', "");
            blocks.push(Block::Heading { is_major: line.starts_with("## "), id, text });
        } else if line.starts_with('|') {
            let rows = std::iter::from_fn(|| lines.next_if(|line| line.starts_with('|'))).skip(1);
            let rows = rows.map(|row| cells(row, address)).collect();
            blocks.push(Block::Table { head: cells(line, address), rows });
        } else if !line.trim().is_empty() {
            let (first, number) = item(line).map_or((line, None), |(text, number)| (text, Some(number)));
            let rest = std::iter::from_fn(|| lines.next_if(continues));
            let text = std::iter::once(first).chain(rest).map(str::trim).collect::<Vec<_>>().join(" ");
            let text = pieces(&text, address);
            match (number, blocks.last_mut()) {
                (Some(number), Some(Block::List { is_numbered, items })) if number == *is_numbered => {
                    items.push(text)
                }
                (Some(is_numbered), _) => blocks.push(Block::List { is_numbered, items: vec![text] }),
                (None, _) => blocks.push(Block::Paragraph(text)),
            }
        }
    }
    blocks
}

fn cells(row: &str, address: Address<'_>) -> Vec<Vec<Piece>> {
    // No line holds a line break, so one can stand for an escaped bar.
    let row = row.trim().replace("\\|", "\n");
    let row = row.strip_prefix('|').unwrap_or(&row);
    row.split_terminator('|').map(|cell| pieces(&cell.trim().replace('\n', "|"), address)).collect()
}

fn pieces(text: &str, address: Address<'_>) -> Vec<Piece> {
    let (mut pieces, mut rest) = (Vec::new(), text);
    while let Some((before, from)) = rest.find(['`', '*', '[']).and_then(|at| rest.split_at_checked(at)) {
        pieces.push(Piece::Text(before.to_owned()));
        let (mark, after) = from.split_at_checked(1).unwrap_or((from, ""));
        let (piece, after) = marked(from, address).unwrap_or((Piece::Text(mark.to_owned()), after));
        pieces.push(piece);
        rest = after;
    }
    pieces.push(Piece::Text(rest.to_owned()));
    pieces
}

/// The marked piece with which a text begins, and the text after it.
fn marked<'a>(text: &'a str, address: Address<'_>) -> Option<(Piece, &'a str)> {
    let between = |mark: &str| text.strip_prefix(mark)?.split_once(mark);
    if let Some((code, rest)) = between("`") {
        return Some((Piece::Code(code.to_owned()), rest));
    }
    if let Some((strong, rest)) = between("**") {
        return Some((Piece::Strong(strong.replace('`', "")), rest));
    }
    if let Some((emphasis, rest)) = between("*") {
        return Some((Piece::Emphasis(emphasis.to_owned()), rest));
    }
    let (words, rest) = text.strip_prefix('[')?.split_once(']')?;
    let (target, rest) = rest.strip_prefix('(')?.split_once(')')?;
    let words = words.replace('`', "");
    Some((address(target).map_or(Piece::Text(words.clone()), |url| Piece::Link(words, url)), rest))
}
