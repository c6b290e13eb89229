# Released tables and a question by Sequel: ruby sequel.rb URL URL_OF_QUESTIONS
require 'sequel'
released = Sequel.connect(ARGV[0])
rows = released[Sequel[:released][:presence]].where { people >= 50 }.group_and_count(:hour).all
# The quietest hours of the night may be hidden.
raise rows.inspect unless rows.map { |row| row[:hour] }.grep(7..22).sort == (7..22).to_a
raise 'no key' unless released.primary_key(Sequel[:released][:presence])
asked = Sequel.connect(ARGV[1], after_connect: ->(it) { it.exec("SET quorate.purpose = 'transport'") })
people = asked[:subscriber].group(:gender).select(:gender, Sequel.function(:count, :subscriber_id).distinct.as(:people))
raise people.sql unless people.all.all? { |it| it[:people] > 50 }
print Sequel.version
