//! An integer sum that fails on overflow; the engine's own sum wraps around.

use std::collections::BTreeSet;
use std::sync::{Arc, LazyLock};

use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes::{DataType, Field, Int64Type};
use arrow::error::ArrowError;
use datafusion::common::{Result, ScalarValue, not_impl_err};
use datafusion::logical_expr::function::AccumulatorArgs;
use datafusion::logical_expr::{Accumulator, AggregateUDF, Volatility, create_udaf};

/// `sum` of whole numbers.
pub static TOTAL: LazyLock<Arc<AggregateUDF>> = LazyLock::new(|| {
    let whole = DataType::Int64;
    let part = DataType::List(Arc::new(Field::new_list_field(whole.clone(), true)));
    let begun = |of: AccumulatorArgs<'_>| -> Result<Box<dyn Accumulator>> {
        Ok(Box::new(Total { seen: of.is_distinct.then(BTreeSet::new), ..Total::default() }))
    };
    Arc::new(create_udaf(
        "sum",
        vec![whole.clone()],
        Arc::new(whole),
        Volatility::Immutable,
        Arc::new(begun),
        Arc::new(vec![part]),
    ))
});

#[derive(Debug, Default)]
struct Total {
    sum: i128,
    /// The number of values: the sum of no values is NULL.
    numbers: u64,
    /// The values seen, for a sum of distinct values.
    seen: Option<BTreeSet<i64>>,
}

impl Total {
    fn add(&mut self, numbers: &dyn Array) {
        for number in numbers.as_primitive::<Int64Type>().iter().flatten() {
            if self.seen.as_mut().is_none_or(|it| it.insert(number)) {
                self.sum += i128::from(number);
                self.numbers += 1;
            }
        }
    }

    fn sum(&self) -> Result<Option<i64>> {
        if self.numbers == 0 {
            return Ok(None);
        }
        let fits = i64::try_from(self.sum);
        let too_much = |_| ArrowError::ArithmeticOverflow("a sum overflows".to_owned()).into();
        fits.map(Some).map_err(too_much)
    }
}

impl Accumulator for Total {
    fn update_batch(&mut self, values: &[ArrayRef]) -> Result<()> {
        let [numbers] = values else { return not_impl_err!("a sum needs one column") };
        self.add(numbers);
        Ok(())
    }

    fn merge_batch(&mut self, states: &[ArrayRef]) -> Result<()> {
        let [parts] = states else { return not_impl_err!("a partial sum must be one list") };
        parts.as_list::<i32>().iter().flatten().for_each(|it| self.add(&it));
        Ok(())
    }

    fn state(&mut self) -> Result<Vec<ScalarValue>> {
        let numbers = match &self.seen {
            Some(seen) => seen.iter().copied().map(Into::into).collect(),
            None => Vec::from_iter(self.sum()?.map(ScalarValue::from)),
        };
        Ok(vec![ScalarValue::List(ScalarValue::new_list_nullable(&numbers, &DataType::Int64))])
    }

    fn evaluate(&mut self) -> Result<ScalarValue> {
        Ok(ScalarValue::Int64(self.sum()?))
    }

    fn retract_batch(&mut self, values: &[ArrayRef]) -> Result<()> {
        let [numbers] = values else { return not_impl_err!("a sum needs one column") };
        for number in numbers.as_primitive::<Int64Type>().iter().flatten() {
            self.sum -= i128::from(number);
            self.numbers -= 1;
        }
        Ok(())
    }

    fn supports_retract_batch(&self) -> bool {
        self.seen.is_none()
    }

    fn size(&self) -> usize {
        size_of_val(self) + self.seen.as_ref().map_or(0, |it| it.len() * 2 * size_of::<i64>())
    }
}

#[cfg(test)]
mod tests {
    use arrow::array::Int64Array;

    use super::*;

    fn total(is_distinct: bool, batches: &[&[Option<i64>]]) -> Result<ScalarValue> {
        let begun = || Total { seen: is_distinct.then(BTreeSet::new), ..Total::default() };
        let mut whole = begun();
        for batch in batches {
            let mut part = begun();
            part.update_batch(&[Arc::new(Int64Array::from(batch.to_vec()))])?;
            let state: Result<Vec<ArrayRef>> =
                part.state()?.iter().map(ScalarValue::to_array).collect();
            whole.merge_batch(&state?)?;
        }
        whole.evaluate()
    }

    #[test]
    fn a_sum_fits_or_is_an_error() {
        let of = |it: Option<i64>| ScalarValue::Int64(it);
        assert_eq!(
            total(false, &[&[Some(1), None], &[], &[Some(1), Some(3)]]).unwrap(),
            of(Some(5))
        );
        assert_eq!(total(true, &[&[Some(1), None], &[Some(1), Some(3)]]).unwrap(), of(Some(4)));
        assert_eq!(total(false, &[&[None], &[]]).unwrap(), of(None));
        assert_eq!(
            total(false, &[&[Some(i64::MAX)], &[Some(-1)]]).unwrap(),
            of(Some(i64::MAX - 1))
        );
        let told = total(false, &[&[Some(i64::MAX)], &[Some(1)]]).unwrap_err().to_string();
        assert!(told.contains("overflow"), "{told}");
    }
}
